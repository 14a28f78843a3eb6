#include "share/link_text.h"

#include "base/base64.h"
#include "base/compression.h"
#include "base/file_path.h"
#include "base/json.h"
#include "base/text.h"
#include "base/url.h"
#include "base/words.h"
#include "lab/recording/fields.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

namespace halab::links {

namespace link_text_detail {

constexpr std::string_view mark = "halab", version = "1";
constexpr std::string_view digits = "0123456789";
constexpr std::size_t textMax = 4 * fileLettersMax; ///< Allows for text around a link and between its characters.
/// Represents the step of JournalPosition::endOf() as a number that JSON holds exactly.
constexpr std::uint64_t stepMax = 1ULL << 52U;
/// Indexed by ShareLinkKind.
constexpr std::array<std::string_view, 4> kinds{"step", "cluster", "moment", "finding"};
/// Makes Base64 alphanumeric: each of `escapedCharacters` is written as "Z" plus the character at the same index of
/// `escapeCodes`.
constexpr std::string_view signs = "+/Z", signLetters = "abc";

bool isLetterOrDigit(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9'); }

tl::unexpected<Error> incomplete()
{
    return fail(ErrorKind::InvalidInput,
        Words::tr("The link is incomplete, or it was changed on its way. Copy all of it, or ask for it as a file."));
}

tl::unexpected<Error> damaged(const std::string& what)
{
    return fail(ErrorKind::InvalidInput, filled(Words::tr("HA Lab cannot use the contents of this link: %1"), {what}));
}

tl::unexpected<Error> tooLarge(const std::string& what)
{
    return fail(ErrorKind::Limit, filled(Words::tr("This is too much for a link: %1."), {what}));
}

/// Finds a link in `input` and returns the text from its version number on, reduced to letters, digits, "-" and "#".
/// Returns an empty string if there is no link.
std::string fromVersionOn(std::string_view given)
{
    constexpr int encodingsMax = 3; // Mail scanners nest the URL in the query of their own URL.
    std::string text(given.substr(0, textMax));
    std::erase_if(text, [](char c) { return c == '>' || asciiSpace.find(c) != std::string_view::npos; });
    for (int i = 0; i < encodingsMax; ++i)
        text = percentDecode(text);
    std::erase_if(text, [](char c) { return !isLetterOrDigit(c) && c != '-' && c != '#'; });
    for (auto at = text.find(mark); at != std::string::npos; at = text.find(mark, at + 1)) {
        const auto rest = std::string_view(text).substr(at + mark.size());
        const auto dash = std::min(rest.find_first_not_of(digits), rest.size());
        const auto second = rest.find_first_not_of(digits, dash + 1);
        const bool isBehindHash = at > 0 && text[at - 1] == '#' && (dash == rest.size() || rest[dash] == '-');
        if (dash > 0 && (isBehindHash || (second != std::string::npos && rest.substr(second).starts_with("-H4s"))))
            return std::string(rest);
    }
    return {};
}

void writeFinding(json::Writer& out, const lab::drill::Finding& finding)
{
    out.field("says", finding.headline).key("begins").integer(finding.storyBegins.count()).key("story").beginArray();
    for (const auto& line : finding.story)
        out.beginObject()
            .key("at")
            .integer(line.at.count())
            .field("text", line.text)
            .field("harm", line.isHarm)
            .endObject();
    out.endArray();
}

bool isInRun(Duration at) { return at >= Duration::zero() && at <= labTimeMax; }

void readFinding(lab::recording_lines::FieldReader& head, lab::drill::Finding& out)
{
    out.headline = head.text("says").substr(0, sentenceBytesMax);
    out.storyBegins = Duration{head.whole("begins")};
    const auto& story = head.value("story");
    for (std::size_t i = 0; i < story.size() && i < storyLinesMax; ++i) {
        lab::recording_lines::FieldReader line(story.at(i));
        out.story.push_back({.at = Duration{line.whole("at")},
            .text = line.text("text").substr(0, sentenceBytesMax),
            .isHarm = line.flag("harm")});
        if (!line.isSound() || !isInRun(out.storyBegins) || !isInRun(out.storyBegins + out.story.back().at))
            head.spoil();
    }
    if (!isInRun(out.storyBegins))
        head.spoil();
}

/// Returns whether `path` is a safe relative path within the folder of the lab `id`, or within the shared `conf`
/// folder.
bool isInLab(const std::string& path, const std::string& id)
{
    const auto isOdd = [](char c) { return static_cast<unsigned char>(c) < ' ' || c == '\\'; };
    const auto whole = cleanFilePath("labs/" + id + "/" + path);
    return path.size() <= pathBytesMax && !path.starts_with('/') && std::ranges::none_of(path, isOdd) &&
        (whole.starts_with("labs/" + id + "/") || whole.starts_with("conf/"));
}

Status check(const Link& link)
{
    const auto& id = link.journal.lab;
    if (id.empty() || id.size() > pathBytesMax ||
        id.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") != std::string::npos)
        return damaged(Words::tr("it does not name a lab"));
    if (link.journal.runtime != "simulated")
        return damaged(Words::tr("it asks for a world that is not simulated"));
    if (link.files.size() > filesMax)
        return tooLarge(filled(Words::tr("more than %1 files"), {std::to_string(filesMax)}));
    for (const auto& [path, text] : link.files)
        if (!isInLab(path, id))
            return damaged(filled(Words::tr("the file %1 is outside the lab"), {path.substr(0, pathBytesMax)}));
    const auto& entries = link.journal.entries;
    if (entries.size() > entriesMax)
        return tooLarge(filled(Words::tr("more than %1 actions"), {std::to_string(entriesMax)}));
    if (link.until.at > labTimeMax)
        return tooLarge(filled(Words::tr("more than %1 hours of lab time"), {std::to_string(labTimeMax.count())}));
    const auto isBefore = [&](const auto& entry) { return isInRun(entry.place.at) && entry.place.at <= link.until.at; };
    if (!isInRun(link.until.at) || !std::ranges::all_of(entries, isBefore))
        return damaged(Words::tr("its times are not in order"));
    return {};
}

/// Parses and validates a decompressed link. It has two lines of JSON: the header and the journal.
Result<Link> linkOf(std::string_view contents)
{
    const auto lineEnd = std::min(contents.find('\n'), contents.size());
    const auto value = json::parse(contents.substr(0, lineEnd));
    auto journal = lab::journal::journalFrom(contents.substr(lineEnd));
    if (!value || !journal)
        return damaged((value ? journal.error() : value.error()).message.substr(0, sentenceBytesMax));
    lab::recording_lines::FieldReader head(*value);
    const auto* kind = std::ranges::find(kinds, head.text("kind"));
    Link out{.journal = std::move(*journal), .step = head.text("step")};
    out.until = {.at = Duration{head.whole("at")}, .step = static_cast<std::uint64_t>(head.whole("steps")), .event = 0};
    const auto digest = head.text("digest");
    std::from_chars(digest.data(), digest.data() + digest.size(), out.digest, 16);
    if (const auto* files = head.value("files").object()) {
        lab::recording_lines::FieldReader texts(head.value("files"));
        for (const auto& file : *files)
            out.files[file.first] = texts.text(file.first);
        if (!texts.isSound())
            head.spoil();
    }
    readFinding(head, out.finding);
    if (!head.isSound() || kind == kinds.end())
        return damaged(Words::tr("its first line is not what a link has"));
    out.kind = static_cast<Kind>(kind - kinds.begin());
    HALAB_TRY(check(out));
    return out;
}

} // namespace link_text_detail

std::string digestText(std::uint64_t digest)
{
    std::array<char, 16> text{};
    const std::string written(text.data(), std::to_chars(text.data(), text.data() + text.size(), digest, 16).ptr);
    return std::string(text.size() - written.size(), '0') + written;
}

std::string fragmentOf(const Link& link)
{
    namespace detail = link_text_detail;
    json::Writer out;
    out.beginObject().field("kind", detail::kinds.at(static_cast<std::size_t>(link.kind)));
    out.field("digest", digestText(link.digest));
    if (link.kind == Kind::Step) {
        out.field("step", link.step);
    } else {
        out.key("at").integer(link.until.at.count());
        out.key("steps").unsignedInteger(std::min(link.until.step, detail::stepMax));
    }
    if (link.kind == Kind::Finding)
        detail::writeFinding(out, link.finding);
    if (!link.files.empty()) {
        out.key("files").beginObject();
        for (const auto& [path, text] : link.files)
            out.key(path).raw(json::quotePlain(text));
        out.endObject();
    }
    auto journal = link.journal;
    for (auto& entry : journal.entries)
        entry.place.step = std::min(entry.place.step, detail::stepMax);
    return packed(out.endObject().take() + "\n" + toJson(journal));
}

std::string packed(std::string_view contents)
{
    namespace detail = link_text_detail;
    constexpr int smallest = 9;
    std::string letters;
    for (const char c : base64Encode(gzip(contents, smallest))) {
        if (const auto sign = detail::signs.find(c); sign != std::string_view::npos)
            letters += {'Z', detail::signLetters[sign]};
        else if (c != '=')
            letters += c;
    }
    return std::string(detail::mark).append(detail::version) + "-" + std::to_string(letters.size()) + "-" + letters;
}

bool isLink(std::string_view text) { return !link_text_detail::fromVersionOn(text).empty(); }

Result<std::string> fragmentIn(std::string_view text)
{
    namespace detail = link_text_detail;
    const auto found = detail::fromVersionOn(text);
    if (found.empty())
        return fail(
            ErrorKind::InvalidInput, Words::tr("This is not a link of HA Lab. Such a link contains “halab1-”."));
    const auto first = found.find('-');
    const auto second = first == std::string::npos ? first : found.find('-', first + 1);
    if (second == std::string::npos)
        return detail::incomplete();
    if (found.substr(0, first) != detail::version)
        return fail(ErrorKind::Unsupported, Words::tr("This link was made by a later version of HA Lab."));
    std::uint64_t length = 0;
    std::from_chars(found.data() + first + 1, found.data() + second, length);
    if (length > fileLettersMax)
        return detail::tooLarge(filled(Words::tr("more than %1 characters"), {std::to_string(fileLettersMax)}));
    auto letters = found.substr(second + 1);
    std::erase_if(letters, [](char c) { return !detail::isLetterOrDigit(c); });
    if (letters.size() < length)
        return detail::incomplete();
    letters.resize(static_cast<std::size_t>(length));
    return std::string(detail::mark).append(detail::version) + "-" + std::to_string(length) + "-" + letters;
}

Result<Link> readLink(std::string_view text)
{
    namespace detail = link_text_detail;
    const auto fragment = fragmentIn(text);
    HALAB_TRY(fragment);
    std::string letters;
    for (auto at = fragment->rfind('-') + 1; at < fragment->size(); ++at) {
        const char c = (*fragment)[at];
        const auto sign = c == 'Z' ? detail::signLetters.find((*fragment)[++at]) : 0;
        if (sign == std::string_view::npos)
            return detail::incomplete();
        letters += c == 'Z' ? detail::signs[sign] : c;
    }
    letters.append((4 - letters.size() % 4) % 4, '=');
    const auto contents = gunzip(base64Decode(letters).value_or(""), unpackedMax); // gunzip() verifies a checksum.
    if (!contents && contents.error().kind == ErrorKind::Limit)
        return detail::tooLarge(filled(Words::tr("more than %1 MiB of text"), {std::to_string(unpackedMax >> 20U)}));
    return contents ? detail::linkOf(*contents) : detail::incomplete();
}

} // namespace halab::links
