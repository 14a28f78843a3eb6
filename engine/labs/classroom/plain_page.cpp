#include "classroom/plain_page.h"

#include "base/html.h"

namespace halab::classroom {

http::Response plainPage(std::string_view title, std::string_view text)
{
    std::string body = "<!doctype html><html lang=\"en\"><meta charset=\"utf-8\"><meta name=\"viewport\" "
                       "content=\"width=device-width\"><title>HA Lab</title>"
                       "<body style=\"font:18px/1.5 sans-serif;max-width:36em;margin:3em auto;padding:0 1em\"><h1>";
    body += escapeHtml(title) + "</h1><p>" + escapeHtml(text) + "</p>";
    return {.headers = {{"Content-Type", "text/html; charset=utf-8"}, {"Cache-Control", "no-store"},
                {"Content-Security-Policy", "default-src 'none'; style-src 'unsafe-inline'"}},
        .body = body + "</html>\n"};
}

} // namespace halab::classroom
