#pragma once

#include <string>
#include <string_view>

namespace halab {

/// Text fit for HTML, also between quotes: & < > " ' as Go's html.EscapeString writes them (&amp; &lt; &gt; &#34; &#39;).
std::string escapeHtml(std::string_view text);

/// Text fit for an attribute or an element of XML 1.0: new lines survive in both, and what XML cannot hold is spelled
/// out as on a screen (base/display_escape.h).
std::string escapeXml(std::string_view text);

} // namespace halab
