"""Real clients print at a served platform what they print at the real servers."""
import pytest

from terminal import HERE, Terminal


@pytest.mark.parametrize("session", sorted((HERE / "sessions").glob("*.txt")), ids=lambda path: path.stem)
def test_prints_what_the_real_servers_made_it_print(serve, session, tmp_path):
    with Terminal(serve().addresses, tmp_path) as terminal:
        assert terminal.play(session) == session.read_text()
