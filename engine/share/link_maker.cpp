#include "share/link_maker.h"

#include "base/text.h"
#include "base/words.h"
#include "exercise/translation.h"
#include "lab/journal/redaction.h"
#include "share/link_lab.h"
#include "share/link_text.h"

#include <algorithm>
#include <utility>

namespace halab::links {

namespace link_maker_detail {

/// Returns whether the draft contains all files of the built-in exercise of the same name, unmodified.
bool isOurs(const Link& draft, const std::string& labsFolder)
{
    auto ours = labOf({.journal = {.lab = draft.journal.lab, .timing = draft.journal.timing}}, labsFolder);
    if (ours)
        ours->files.erase(lab::translationFile("lab.yaml", Words::language()));
    return ours && std::ranges::includes(draft.files, ours->files);
}

Status redactLink(Link& link, redact::Redactor& redactor)
{
    for (int pass = 0; pass < 2; ++pass) { // the second pass removes copies that precede their secret
        for (auto& [path, text] : link.files)
            text = redactor.redactFile(path, text);
        redactJournal(link.journal, redactor);
    }
    const auto secrets = redactor.secrets();
    const auto redactFinding = [&](std::string& text) {
        text = redactor.redactValue(Words::tr("the finding"), {}, secrets.replaceIn(text));
    };
    redactFinding(link.finding.headline);
    for (auto& line : link.finding.story)
        redactFinding(line.text);
    for (const auto& [path, text] : link.files)
        HALAB_TRY(secrets.verifyAbsent(path + "\n" + text, Words::tr("the link")));
    return secrets.verifyAbsent(toJson(link.journal), Words::tr("the link"));
}

} // namespace link_maker_detail

bool isLook(const lab::journal::Entry& entry)
{
    const auto* ask = std::get_if<lab::journal::Ask>(&entry.input);
    return ask ? ask->request.method == "GET" : std::holds_alternative<lab::journal::Cancel>(entry.input);
}

LinkMaker::LinkMaker(Link draft, std::string labsFolder)
    : m_made{.link = std::move(draft)}
    , m_labsFolder(std::move(labsFolder))
{
}

std::optional<Result<MadeLink>> LinkMaker::advance()
{
    if (const auto begun = m_player ? Status() : begin(); !begun)
        return tl::unexpected(begun.error());
    const auto arrived = m_player->advance();
    if (!arrived)
        return std::nullopt;
    if (!*arrived && !m_isSecondRun)
        return tl::unexpected(arrived->error());
    if (*arrived && (!m_isSecondRun || (*arrived)->digest == m_made.link.digest))
        take(**arrived);
    if (!m_isSecondRun && tryWithoutLooks())
        return std::nullopt;
    m_made.fragment = fragmentOf(m_made.link);
    return m_made;
}

double LinkMaker::done() const
{
    const double run = m_player ? m_player->done() : 0;
    const bool isTwice = std::ranges::any_of(m_made.link.journal.entries, isLook);
    return isTwice ? (run + (m_isSecondRun ? 1 : 0)) / 2 : run;
}

Status LinkMaker::begin()
{
    auto& link = m_made.link;
    const auto exercise = labOf(link, m_labsFolder).and_then(lab::exerciseOf);
    HALAB_TRY(exercise);
    std::string published;
    if (link_maker_detail::isOurs(link, m_labsFolder))
        published = joined(std::exchange(link.files, {}), "\n", &Files::value_type::second);
    redact::Redactor redactor(
        {.comments = exercise->isCluster() ? redact::Comments::Remove : redact::Comments::KeepProse,
            .publishedText = std::move(published)});
    HALAB_TRY(link_maker_detail::redactLink(link, redactor));
    m_made.removed = redactor.removals();
    auto read = readLink(fragmentOf(link)); // Replay exactly what the recipient decodes. This also enforces the limits.
    HALAB_TRY(read);
    read->until.event = link.until.event;
    link = std::move(*read);
    m_player = std::make_unique<LinkPlayer>(link, m_labsFolder);
    return {};
}

/// Copies the journal positions and the digest of a replay into the link. Event numbers are dropped, because the digest
/// is the stronger check.
void LinkMaker::take(const Arrival& arrival)
{
    auto& link = m_made.link;
    const auto hasMoved = [](const lab::journal::Place& was, const lab::journal::Place& is) {
        return was.event != 0 && was.event != is.event;
    };
    m_made.title = arrival.lab.title;
    link.digest = arrival.digest;
    if (link.kind == Kind::Step)
        return;
    m_made.departs = m_made.departs || hasMoved(link.until, arrival.place);
    link.until = {.at = arrival.place.at, .step = arrival.place.step, .event = 0};
    auto entries = arrival.journal.entries;
    for (std::size_t i = 0; i < entries.size(); ++i) {
        m_made.departs = m_made.departs || hasMoved(link.journal.entries[i].place, entries[i].place);
        entries[i].place.event = 0;
    }
    link.journal.entries = std::move(entries);
}

/// Starts a second replay without the read-only entries, or returns false if there are none. Most entries are the GUI's
/// polls of the nodes, and are dropped if the trace is the same without them.
bool LinkMaker::tryWithoutLooks()
{
    auto shorter = m_made.link;
    m_isSecondRun = std::erase_if(shorter.journal.entries, isLook) > 0;
    if (m_isSecondRun)
        m_player = std::make_unique<LinkPlayer>(std::move(shorter), m_labsFolder);
    return m_isSecondRun;
}

} // namespace halab::links
