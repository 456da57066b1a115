"""Finds the places of a C++ source that can be mutated, and writes switchable mutants into it."""
import itertools
import re
from collections.abc import Iterator
from dataclasses import dataclass

import tree_sitter_cpp
from tree_sitter import Language, Node, Parser

PARSER = Parser(Language(tree_sitter_cpp.language()))
SWITCH = "@SWITCH@"

# Injected bugs and trace events are the simulator's, not the modelled system's.
INSTRUMENTATION = re.compile(r"mistakes|buggify|\bprobe\(|\byield\(|\brecord\(|\bfact\b|show_step|LOGQUAKE_|\bcause")
# Without such a guard, C++ has undefined behaviour. The crash would count as found, and prove nothing.
MEMORY_GUARD = re.compile(r"nullptr|[=!]= [\w.>()-]*end\(\)|npos|has_value|\.ok\(\)")
# Tasks switch only at blocking calls, so the order of two steps rarely matters unless one is I/O.
INPUT_OUTPUT = re.compile(r"(?<![a-z])(sync|flush|write|send|append|store|commit|wait|persist|rename|answer|respond|"
                          r"perform|truncate|close|stop)\w*\(")


@dataclass(frozen=True)
class Site:
    operator: str
    line: int
    start: int  # in bytes
    end: int
    shown: str
    replacement: str


def text(node: Node) -> str:
    return (node.text or b"").decode()


def site(operator: str, first: Node, last: Node, shown: str, replacement: str) -> Site:
    return Site(operator, first.start_point[0] + 1, first.start_byte, last.end_byte, " ".join(shown.split()),
                replacement)


def statements(block: Node) -> list[Node]:
    return [child for child in block.named_children if child.type != "comment"]


def exits(statement: Node) -> bool:
    if statement.type == "compound_statement":
        return any(map(exits, statements(statement)))
    return statement.type in ("return_statement", "continue_statement", "break_statement")


def alternatives(condition: Node) -> list[Node]:
    if condition.type == "binary_expression" and condition.children[1].type == "||":
        return alternatives(condition.children[0]) + alternatives(condition.children[-1])
    return [condition]


def protects_memory(condition: str, function: str) -> bool:
    tested = re.fullmatch(r"!([\w.>-]+)|([\w.>-]+)\.empty\(\)", condition)
    if tested:
        name = re.escape(tested[1] or tested[2])
        return bool(re.search(rf"\*{name}\b|\b{name}(->|\[|\.(front|back|r?begin|value)\()", function))
    return bool(MEMORY_GUARD.search(condition))


def guards(node: Node, function: str) -> Iterator[Site]:
    clause, body = node.child_by_field_name("condition"), node.child_by_field_name("consequence")
    condition = clause.child_by_field_name("value") if clause else None
    if not condition or not body or not exits(body) or condition.type == "declaration":
        return
    if node.children[1].type == "constexpr":
        return
    for part in alternatives(condition):
        if not protects_memory(text(part), function):
            yield site("guard", part, part, text(part), f"(({text(part)}) && !{SWITCH})")


def is_step(statement: Node) -> bool:
    if statement.type == "if_statement":
        return text(statement).startswith(("if (auto", "if (const auto"))
    return statement.type == "expression_statement"


def swaps(block: Node) -> Iterator[Site]:
    steps = statements(block)
    for first, second in itertools.pairwise(steps):
        one, other = text(first), text(second)
        if is_step(first) and is_step(second) and INPUT_OUTPUT.search(one + other) and "std::move" not in one + other:
            yield site("swap", first, second, f"{one} {other}",
                       f"if ({SWITCH}) {{ {other} {one} }} else {{ {one} {other} }}")


def sites_below(node: Node, function: str) -> Iterator[Site]:
    code = text(node)
    if node.type == "function_definition":
        if node.has_error or code.startswith("constexpr"):
            return
        function = code
    elif node.type == "if_statement":
        if re.search(r"[(&] ?(mistakes|node_?\.buggify)", text(node.children[1])):
            return
        yield from guards(node, function)
    elif node.type == "compound_statement":
        yield from swaps(node)
    elif node.type == "call_expression" and re.search(r"[.>](sync|flush)\(\)$", code):
        yield site("sync", node, node, code, f"({SWITCH} ? decltype({code})() : {code})")
    elif node.type == "expression_statement" and re.match(r"(\w+_|\w+(\.|->)[\w.>-]+|\w+_\[.*\]) =\s", code):
        yield site("field", node, node, code, f"{{ if (!{SWITCH}) {code} }}")
    for child in node.named_children:
        yield from sites_below(child, function)


def sites_of(source: bytes) -> list[Site]:
    found = sites_below(PARSER.parse(source).root_node, "")
    return [each for each in found if not INSTRUMENTATION.search(each.shown)]


def mutated(source: bytes, numbered: dict[int, Site]) -> bytes:
    """The sites must not overlap."""
    for number, each in sorted(numbered.items(), key=lambda item: -item[1].start):
        code = each.replacement.replace(SWITCH, f"::is_mutated<{number}>()")
        source = source[:each.start] + code.encode() + source[each.end:]
    return b'#include "conformance/mutants/switch.inc"\n#line 1\n' + source
