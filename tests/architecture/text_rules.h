#pragma once

// Finds code that outputs untrusted text without sanitizing it. Each kind of output has one sanitizer that all code
// must use:
//
//   a terminal           app/common/terminal.h
//   a widget, a tooltip  app/gui/kit/widgets/text/display_text.h
//   a lab's markup       app/gui/kit/widgets/text/markup.h
//   a node's web page    escapeHtml (engine/core/base/html.h); textContent in scripts
//   a report             escapeXml (engine/core/base/html.h)
//   a log                appendLogfmt, json::Writer (engine/core/base)

#include "architecture/source_rules.h"

namespace halab::test {

/// Searches a C++ or JavaScript file for known patterns that bypass a sanitizer, such as printf() or innerHTML. `text`
/// is the file's content. `path` is relative to the source root and determines which rules apply.
std::vector<Violation> checkOutputSanitizing(std::string_view path, std::string_view text);

} // namespace halab::test
