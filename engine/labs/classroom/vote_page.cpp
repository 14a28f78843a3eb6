#include "classroom/vote_page.h"

#include "base/html.h"
#include "base/i18n.h"
#include "classroom/vote_page.css.h"
#include "classroom/vote_page.js.h"
#include "host/web/page.h"

#include <string>

namespace halab::classroom {

namespace {

/// Returns the attributes from which the script takes its status messages.
std::string formatVoteMessages()
{
    std::string out;
    const auto add = [&out](const std::string& name, const std::string& text) {
        out += " data-" + name + "=\"" + escapeHtml(text) + '"';
    };
    add("idle", I18n::tr("You are in. The questions will appear here."));
    add("sending", I18n::tr("Sending your vote…"));
    add("counted", I18n::tr("Your vote is in. Look at the screen."));
    add("edited", I18n::tr("This number does not count yet. Your vote is still %1."));
    add("ended", I18n::tr("The talk has ended. Thank you for taking part."));
    add("right", I18n::tr("The right answer"));
    add("own", I18n::tr("Your vote"));
    add("none", I18n::tr("You did not vote."));
    add("closed", I18n::tr("The vote is closed. Look at the screen."));
    add("offline", I18n::tr("No connection. This page keeps trying."));
    add("full", I18n::tr("The audience is full. This page keeps trying."));
    add("refused", I18n::tr("Open the address exactly as the screen shows it."));
    return out;
}

std::string formatVotePage()
{
    return formatText(R"(<!doctype html>
<html lang="%1"><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
<title>HA Lab</title><link rel="stylesheet" href="/vote/page.css"><script src="/vote/page.js" defer></script>
<main><p id="title"></p>
<div aria-live="polite" aria-atomic="true"><p id="lead"></p><h1 id="caption">HA Lab</h1></div>
<div id="choices" role="group" aria-labelledby="caption"></div>
<form id="form" hidden><input id="number" inputmode="decimal" autocomplete="off" maxlength="12" required
aria-labelledby="caption unit" aria-describedby="refusal"><span id="unit"></span><button id="send">%2</button></form>
<p id="refusal" role="alert"></p><p id="status" role="status"%3></p><div id="results" aria-live="polite"></div>
<noscript>%4</noscript></main>
<footer id="join" hidden>%5 <code id="command"></code></footer></html>
)",
        {escapeHtml(I18n::language()), escapeHtml(I18n::tr("Vote", "a button")), formatVoteMessages(),
            escapeHtml(I18n::tr("Voting needs JavaScript.")),
            escapeHtml(I18n::tr("To do the exercises with an installed HA Lab, run:"))});
}

} // namespace

std::optional<http::Response> findVotePageFile(std::string_view path)
{
    if (path == votePagePath || path == "/vote/")
        return web::embeddedFileResponse("text/html; charset=utf-8", formatVotePage());
    if (path == "/vote/page.css")
        return web::embeddedFileResponse("text/css; charset=utf-8", embedded::classroom_vote_page_css);
    if (path == "/vote/page.js")
        return web::embeddedFileResponse("text/javascript; charset=utf-8", embedded::classroom_vote_page_js);
    return std::nullopt;
}

} // namespace halab::classroom
