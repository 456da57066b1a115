#include "reports/locales/catalogue.h"
#include "sim/base/embedded_text.h"

namespace logquake::report {

std::string_view korean_po_file();
LOGQUAKE_EMBED(korean_po_file, LOGQUAKE_KOREAN_PO)

const Catalogue& korean() {
  static const Catalogue catalogue(korean_po_file());
  return catalogue;
}

}  // namespace logquake::report
