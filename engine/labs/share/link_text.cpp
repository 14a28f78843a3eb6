#include "share/link_text.h"

#include "base/ascii.h"
#include "base/base64.h"
#include "base/compression.h"
#include "base/file_path.h"
#include "base/i18n.h"
#include "base/json.h"
#include "base/text.h"
#include "base/url.h"
#include "lab/recording/fields.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>
#include <vector>

namespace halab::share {

namespace {

constexpr std::string_view linkPrefix = "halab", formatVersion = "1";
constexpr std::string_view digits = "0123456789";
/// Maximum length of a text in which to search for a share link. The limit exceeds the longest link, to allow for extra
/// characters around and within the link.
constexpr std::size_t inputLengthMax = 4 * linkFileLengthMax;
/// Limit on the step number of an encoded journal position. JournalPosition::endOf() uses the largest 64-bit value,
/// which a JSON number cannot hold exactly.
constexpr std::uint64_t encodedStepMax = 1ULL << 52U;
/// The name of each ShareLinkKind in an encoded link, indexed by the enum value.
constexpr std::array<std::string_view, 4> kindNames{"step", "cluster", "moment", "finding"};
/// Makes Base64 alphanumeric: each of `escapedCharacters` is written as "Z" plus the character at the same index of
/// `escapeCodes`.
constexpr std::string_view escapedCharacters = "+/Z", escapeCodes = "abc";

std::unexpected<Error> incompleteLinkError()
{
    return fail(ErrorKind::InvalidInput,
        I18n::tr("The link is incomplete, or it was changed on its way. Copy all of it, or ask for it as a file."));
}

std::unexpected<Error> invalidLinkError(const std::string& reason)
{
    return fail(
        ErrorKind::InvalidInput, formatText(I18n::tr("HA Lab cannot use the contents of this link: %1"), {reason}));
}

std::unexpected<Error> linkTooLargeError(const std::string& reason)
{
    return fail(ErrorKind::Limit, formatText(I18n::tr("This is too much for a link: %1."), {reason}));
}

std::unexpected<Error> linkTooLongError()
{
    return linkTooLargeError(formatText(I18n::tr("more than %1 characters"), {std::to_string(linkFileLengthMax)}));
}

/// Returns the error for a text in which findLinkCandidates() finds no link. It may still have the start of one.
std::unexpected<Error> missingLinkError(std::string_view text)
{
    const auto start = text.find(std::string(linkPrefix).append(formatVersion) + "-");
    if (start == std::string_view::npos || text.substr(0, start).ends_with("//")) // a host name
        return fail(ErrorKind::InvalidInput, I18n::tr("This is not a link of HA Lab. Such a link contains “halab1-”."));
    return text.size() > linkFileLengthMax ? linkTooLongError() : incompleteLinkError();
}

/// Finds the possible share links in `input`. Returns for each the text that follows its prefix, starting with the
/// version number. The results contain only letters, digits, "-" and "#".
std::vector<std::string> findLinkCandidates(std::string_view input)
{
    constexpr std::size_t candidatesMax = 8;
    constexpr int encodingsMax = 3; // Mail scanners nest the URL in the query of their own URL.
    std::string text(input.substr(0, inputLengthMax));
    std::erase_if(text, [](char c) { return c == '>' || asciiSpace.contains(c); });
    for (int i = 0; i < encodingsMax; ++i)
        text = percentDecode(text);
    for (const char* hyphen : {"\u2010", "\u2011", "\u2013"}) // Word processors substitute these.
        replaceAll(text, hyphen, "-  "); // The same length avoids moving the rest of the text.
    std::erase_if(text, [](char c) { return !isAsciiAlphanumeric(c) && c != '-' && c != '#'; });
    std::vector<std::string> candidates;
    for (auto at = text.find(linkPrefix); at != std::string::npos; at = text.find(linkPrefix, at + 1)) {
        const auto rest = std::string_view(text).substr(at + linkPrefix.size());
        const auto dash = std::min(rest.find_first_not_of(digits), rest.size());
        const auto secondDash = rest.find_first_not_of(digits, dash + 1);
        const bool followsHash = at > 0 && text[at - 1] == '#' && (dash == rest.size() || rest[dash] == '-');
        if (dash > 0 &&
            (followsHash || (secondDash != std::string::npos && rest.substr(secondDash).starts_with("-H4s"))))
            candidates.emplace_back(rest);
        if (candidates.size() == candidatesMax)
            break;
    }
    return candidates;
}

void writeFinding(json::Writer& out, const drill::DrillFinding& finding)
{
    out.field("says", finding.headline).key("begins").integer(finding.storyStart.count()).key("story").beginArray();
    for (const auto& line : finding.story)
        out.beginObject()
            .key("at")
            .integer(line.at.count())
            .field("text", line.text)
            .field("harm", line.isViolation)
            .endObject();
    out.endArray();
}

bool isValidLabTime(Duration at) { return at >= Duration::zero() && at <= labTimeMax; }

void readFinding(lab::recording_lines::FieldReader& header, drill::DrillFinding& out)
{
    out.headline = header.text("says").substr(0, sentenceBytesMax);
    out.storyStart = Duration{header.integer("begins")};
    const auto& story = header.value("story");
    for (std::size_t i = 0; i < story.size() && i < storyLinesMax; ++i) {
        lab::recording_lines::FieldReader line(story.at(i));
        out.story.push_back({.at = Duration{line.integer("at")},
            .text = line.text("text").substr(0, sentenceBytesMax),
            .isViolation = line.flag("harm")});
        if (!line.isValid() || !isValidLabTime(out.storyStart) || !isValidLabTime(out.storyStart + out.story.back().at))
            header.invalidate();
    }
    if (!isValidLabTime(out.storyStart))
        header.invalidate();
}

/// Returns whether `path` is a safe relative path within the folder of the lab `id`, or within the shared `conf`
/// folder.
bool isAllowedLabPath(const std::string& path, const std::string& id)
{
    const auto isForbidden = [](char c) { return static_cast<unsigned char>(c) < ' ' || c == '\\'; };
    const auto fullPath = cleanFilePath("labs/" + id + "/" + path);
    return path.size() <= pathBytesMax && !path.starts_with('/') && std::ranges::none_of(path, isForbidden) &&
        (fullPath.starts_with("labs/" + id + "/") || fullPath.starts_with("conf/"));
}

Status validateLink(const ShareLink& link)
{
    const auto& id = link.journal.lab;
    if (id.empty() || id.size() > pathBytesMax ||
        id.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") != std::string::npos)
        return invalidLinkError(I18n::tr("it does not name a lab"));
    if (link.journal.runtime != "simulated")
        return invalidLinkError(I18n::tr("it asks for a runtime that is not simulated"));
    if (link.files.size() > filesMax)
        return linkTooLargeError(formatText(I18n::tr("more than %1 files"), {std::to_string(filesMax)}));
    for (const auto& [path, text] : link.files)
        if (!isAllowedLabPath(path, id))
            return invalidLinkError(
                formatText(I18n::tr("the file %1 is outside the lab"), {path.substr(0, pathBytesMax)}));
    const auto& entries = link.journal.entries;
    if (entries.size() > journalEntriesMax)
        return linkTooLargeError(formatText(I18n::tr("more than %1 actions"), {std::to_string(journalEntriesMax)}));
    if (link.until.at > labTimeMax)
        return linkTooLargeError(
            formatText(I18n::tr("more than %1 hours of lab time"), {std::to_string(labTimeMax.count())}));
    const auto isWithinReplay = [&](const auto& entry) {
        return isValidLabTime(entry.position.at) && entry.position.at <= link.until.at;
    };
    if (!isValidLabTime(link.until.at) || !std::ranges::all_of(entries, isWithinReplay))
        return invalidLinkError(I18n::tr("its times are not in order"));
    return {};
}

/// Parses and validates a decompressed link. It has two lines of JSON: the header and the journal.
Result<ShareLink> parsePayload(std::string_view payload)
{
    constexpr int digestVersionMax = 1000;
    const auto lineEnd = std::min(payload.find('\n'), payload.size());
    const auto value = json::parse(payload.substr(0, lineEnd));
    auto journal = lab::journal::parseJournal(payload.substr(lineEnd));
    if (!value || !journal)
        return invalidLinkError((value ? journal.error() : value.error()).message.substr(0, sentenceBytesMax));
    lab::recording_lines::FieldReader header(*value);
    const auto* kind = std::ranges::find(kindNames, header.text("kind"));
    ShareLink out{.journal = std::move(*journal), .stepId = header.text("step")};
    out.until = {
        .at = Duration{header.integer("at")}, .step = static_cast<std::uint64_t>(header.integer("steps")), .event = 0};
    const auto digest = header.text("digest");
    std::from_chars(digest.data(), digest.data() + digest.size(), out.traceDigest, 16);
    // Links of release 1.2 and earlier name no version.
    out.digestVersion =
        static_cast<int>(std::clamp<std::int64_t>(header.integer("digest_version"), 1, digestVersionMax));
    if (const auto* files = header.value("files").object()) {
        lab::recording_lines::FieldReader texts(header.value("files"));
        for (const auto& file : *files)
            out.files[file.first] = texts.text(file.first);
        if (!texts.isValid())
            header.invalidate();
    }
    readFinding(header, out.finding);
    if (!header.isValid() || kind == kindNames.end())
        return invalidLinkError(I18n::tr("its first line is not what a link has"));
    out.kind = static_cast<ShareLinkKind>(kind - kindNames.begin());
    HALAB_TRY(validateLink(out));
    return out;
}

/// Returns the link at the start of `found`, a result of findLinkCandidates().
Result<std::string> parseFragment(const std::string& found)
{
    const auto firstDash = found.find('-');
    const auto secondDash = firstDash == std::string::npos ? firstDash : found.find('-', firstDash + 1);
    if (secondDash == std::string::npos)
        return incompleteLinkError();
    if (found.substr(0, firstDash) != formatVersion)
        return fail(ErrorKind::Unsupported, I18n::tr("This link was made by a later version of HA Lab."));
    std::uint64_t length = 0;
    std::from_chars(found.data() + firstDash + 1, found.data() + secondDash, length);
    if (length > linkFileLengthMax)
        return linkTooLongError();
    auto encoded = found.substr(secondDash + 1);
    std::erase_if(encoded, [](char c) { return !isAsciiAlphanumeric(c); });
    if (encoded.size() < length)
        return incompleteLinkError();
    encoded.resize(static_cast<std::size_t>(length));
    return std::string(linkPrefix).append(formatVersion) + "-" + std::to_string(length) + "-" + encoded;
}

Result<std::string> unpackFragment(const std::string& fragment)
{
    std::string encoded;
    for (auto at = fragment.rfind('-') + 1; at < fragment.size(); ++at) {
        const char c = fragment[at];
        const auto escapeIndex = c == 'Z' ? escapeCodes.find(fragment[++at]) : 0;
        if (escapeIndex == std::string_view::npos)
            return incompleteLinkError();
        encoded += c == 'Z' ? escapedCharacters[escapeIndex] : c;
    }
    encoded.append((4 - encoded.size() % 4) % 4, '=');
    auto payload = gunzip(base64Decode(encoded).value_or(""), unpackedBytesMax); // gunzip() verifies a checksum.
    if (!payload && payload.error().kind == ErrorKind::Limit)
        return linkTooLargeError(
            formatText(I18n::tr("more than %1 MiB of text"), {std::to_string(unpackedBytesMax >> 20U)}));
    if (!payload)
        return incompleteLinkError();
    return payload;
}

} // namespace

std::string formatDigest(std::uint64_t digest)
{
    std::array<char, 16> text{};
    const std::string hexDigits(text.data(), std::to_chars(text.data(), text.data() + text.size(), digest, 16).ptr);
    return std::string(text.size() - hexDigits.size(), '0') + hexDigits;
}

std::string encodeLink(const ShareLink& link)
{
    json::Writer out;
    out.beginObject().field("kind", kindNames.at(static_cast<std::size_t>(link.kind)));
    out.field("digest", formatDigest(link.traceDigest));
    out.key("digest_version").integer(link.digestVersion);
    if (link.kind == ShareLinkKind::Step) {
        out.field("step", link.stepId);
    } else {
        out.key("at").integer(link.until.at.count());
        out.key("steps").unsignedInteger(std::min(link.until.step, encodedStepMax));
    }
    if (link.kind == ShareLinkKind::Finding)
        writeFinding(out, link.finding);
    if (!link.files.empty()) {
        out.key("files").beginObject();
        for (const auto& [path, text] : link.files)
            out.key(path).raw(json::quotePlain(text));
        out.endObject();
    }
    auto journal = link.journal;
    for (auto& entry : journal.entries)
        entry.position.step = std::min(entry.position.step, encodedStepMax);
    return encodePayload(out.endObject().take() + "\n" + toJson(journal));
}

std::string encodePayload(std::string_view payload)
{
    constexpr int bestCompression = 9;
    std::string encoded;
    for (const char c : base64Encode(gzip(payload, bestCompression))) {
        if (const auto escapeIndex = escapedCharacters.find(c); escapeIndex != std::string_view::npos)
            encoded += {'Z', escapeCodes[escapeIndex]};
        else if (c != '=')
            encoded += c;
    }
    return std::string(linkPrefix).append(formatVersion) + "-" + std::to_string(encoded.size()) + "-" + encoded;
}

bool containsLink(std::string_view text) { return !findLinkCandidates(text).empty(); }

Result<std::string> extractFragment(std::string_view text)
{
    const auto candidates = findLinkCandidates(text);
    if (candidates.empty())
        return missingLinkError(text);
    // A mail may show a shortened link before the whole one. Only the checksum tells them apart.
    for (const auto& candidate : candidates)
        if (auto fragment = parseFragment(candidate); fragment && unpackFragment(*fragment))
            return fragment;
    return parseFragment(candidates.front());
}

Result<ShareLink> decodeLink(std::string_view text)
{
    return extractFragment(text).and_then(unpackFragment).and_then(parsePayload);
}

} // namespace halab::share
