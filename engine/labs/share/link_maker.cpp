#include "share/link_maker.h"

#include "base/i18n.h"
#include "base/text.h"
#include "exercise/translation.h"
#include "lab/journal/redaction.h"
#include "share/link_lab.h"
#include "share/link_text.h"

#include <algorithm>
#include <utility>

namespace halab::share {

namespace {

/// Returns true if the share link `draft` names a built-in exercise and contains all of that exercise's files,
/// unmodified.
bool isBuiltInExercise(const ShareLink& draft, const std::string& labsFolder)
{
    auto builtIn = loadLinkLab({.journal = {.lab = draft.journal.lab, .timing = draft.journal.timing}}, labsFolder);
    if (builtIn)
        builtIn->files.erase(lab::translationFile("lab.yaml", I18n::language()));
    return builtIn && std::ranges::includes(draft.files, builtIn->files);
}

Status redactLink(ShareLink& link, redact::Redactor& redactor)
{
    for (int pass = 0; pass < 2; ++pass) { // the second pass removes copies that precede their secret
        for (auto& [path, text] : link.files)
            text = redactor.redactFile(path, text);
        redactJournal(link.journal, redactor);
    }
    const auto secrets = redactor.secrets();
    const auto redactFinding = [&](std::string& text) {
        text = redactor.redactValue(I18n::tr("the finding"), {}, secrets.replaceIn(text));
    };
    redactFinding(link.finding.headline);
    for (auto& line : link.finding.story)
        redactFinding(line.text);
    for (const auto& [path, text] : link.files)
        HALAB_TRY(secrets.verifyAbsent(path + "\n" + text, I18n::tr("the link")));
    return secrets.verifyAbsent(toJson(link.journal), I18n::tr("the link"));
}

/// Returns a player that postpones no action, because it has no digest to compare with.
std::unique_ptr<LinkPlayer> makeExactPlayer(ShareLink link, const std::string& labsFolder)
{
    link.traceDigest = 0;
    return std::make_unique<LinkPlayer>(std::move(link), labsFolder);
}

} // namespace

bool isReadOnlyEntry(const lab::journal::JournalEntry& entry)
{
    const auto* requestInput = std::get_if<lab::journal::HttpRequestInput>(&entry.input);
    return requestInput
        ? requestInput->request.method == "GET" || requestInput->request.path.starts_with("/api/v1/query")
        : std::holds_alternative<lab::journal::CancelRequestInput>(entry.input);
}

LinkMaker::LinkMaker(ShareLink draft, std::string labsFolder)
    : m_result{.link = std::move(draft)}
    , m_labsFolder(std::move(labsFolder))
{
}

std::optional<Result<CreatedLink>> LinkMaker::advance()
{
    if (!m_player)
        HALAB_TRY(redactAndStartReplay());
    const auto replay = m_player->advance();
    if (!replay)
        return std::nullopt;
    if (!*replay && !m_isReplayingWithoutReads)
        return std::unexpected(replay->error());
    if (*replay && (!m_isReplayingWithoutReads || (*replay)->traceDigest == m_result.link.traceDigest))
        applyReplayResult(**replay);
    if (!m_isReplayingWithoutReads && startReplayWithoutReads())
        return std::nullopt;
    m_result.fragment = encodeLink(m_result.link);
    return m_result;
}

double LinkMaker::progress() const
{
    const double replayProgress = m_player ? m_player->progress() : 0;
    const bool needsSecondReplay = std::ranges::any_of(m_result.link.journal.entries, isReadOnlyEntry);
    return needsSecondReplay ? (replayProgress + (m_isReplayingWithoutReads ? 1 : 0)) / 2 : replayProgress;
}

Status LinkMaker::redactAndStartReplay()
{
    auto& link = m_result.link;
    const auto exercise = loadLinkLab(link, m_labsFolder).and_then(lab::exerciseOf);
    HALAB_TRY(exercise);
    std::string published;
    if (isBuiltInExercise(link, m_labsFolder))
        published = joined(std::exchange(link.files, {}), "\n", &LinkFiles::value_type::second);
    redact::Redactor redactor(
        {.comments = exercise->isCluster() ? redact::CommentHandling::Remove : redact::CommentHandling::KeepProse,
            .publishedText = std::move(published)});
    HALAB_TRY(redactLink(link, redactor));
    m_result.removals = redactor.removals();
    // Replay exactly what the recipient decodes. This also enforces the limits.
    auto decoded = decodeLink(encodeLink(link));
    HALAB_TRY(decoded);
    decoded->until.event = link.until.event;
    link = std::move(*decoded);
    m_player = makeExactPlayer(link, m_labsFolder);
    return {};
}

/// Copies the journal positions and the event trace digest from `replay` into the share link. The positions' event
/// numbers are cleared, because the digest is better at detecting a replay that differs.
void LinkMaker::applyReplayResult(const LinkReplayResult& replay)
{
    auto& link = m_result.link;
    const auto hasMoved = [](const lab::journal::JournalPosition& original,
                              const lab::journal::JournalPosition& replayed) {
        return original.event != 0 && original.event != replayed.event;
    };
    m_result.title = replay.lab.title;
    link.traceDigest = replay.traceDigest;
    link.digestVersion = traceDigestVersion;
    if (link.kind == ShareLinkKind::Step)
        return;
    m_result.divergesFromDraft = m_result.divergesFromDraft || hasMoved(link.until, replay.position);
    link.until = {.at = replay.position.at, .step = replay.position.step, .event = 0};
    auto entries = replay.journal.entries;
    for (std::size_t i = 0; i < entries.size(); ++i) {
        m_result.divergesFromDraft =
            m_result.divergesFromDraft || hasMoved(link.journal.entries[i].position, entries[i].position);
        entries[i].position.event = 0;
    }
    link.journal.entries = std::move(entries);
}

/// Starts a second replay without the journal's read-only entries, to see whether the link can be shortened. Most
/// entries only record that the GUI polled a node. The link omits these entries if the second replay produces the same
/// trace. Returns false if there are no read-only entries.
bool LinkMaker::startReplayWithoutReads()
{
    auto shorter = m_result.link;
    m_isReplayingWithoutReads = std::erase_if(shorter.journal.entries, isReadOnlyEntry) > 0;
    if (m_isReplayingWithoutReads)
        m_player = makeExactPlayer(std::move(shorter), m_labsFolder);
    return m_isReplayingWithoutReads;
}

} // namespace halab::share
