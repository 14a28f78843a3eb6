#pragma once

// Texts from outside stay texts wherever they come out. Each place of output has one function for that; this finds the
// code that goes past it.
//
//   a terminal           app/common/terminal.h
//   a widget, a tooltip  app/gui/kit/widgets/shown_text.h
//   a lab's markup       app/gui/kit/widgets/markup.h
//   a page of a node     escapeHtml (engine/base/html.h); in scripts textContent
//   a report             escapeXml (engine/base/html.h)
//   a log                appendLogfmt, json::Writer (engine/base)

#include "architecture/source_rules.h"

namespace halab::test {

/// All violations of one file, C++ or JavaScript.
std::vector<Violation> checkTexts(std::string_view path, std::string_view text);

} // namespace halab::test
