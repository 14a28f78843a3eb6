#include "lab/loading/lab_bundle.h"

#include "base/compression.h"
#include "base/file_path.h"
#include "base/hash.h"
#include "base/letters.h"
#include "base/regex.h"
#include "base/text.h"
#include "exercise/lab_files.h"
#include "host/private_files.h"
#include "host/world.h"
#include "lab/loading/loader.h"
#include "redact/redactor.h"

#include <algorithm>
#include <charconv>
#include <utility>
#include <vector>

namespace halab::lab {

namespace {

/// First line of a serialized bundle. For each file there follow "SIZE PATH", a newline, and the content.
constexpr std::string_view bundleHeader = "halab-lab 1\n";
constexpr char exerciseFile[] = "lab.yaml", notesFile[] = "notes.md";

bool isSafeBundlePath(const std::string& path)
{
    const auto isForbidden = [](unsigned char c) { return c < ' ' || c == 0x7f || c == '\\'; };
    const auto isHidden = [](const std::string& part) { return part.empty() || part.front() == '.'; };
    return path.size() <= LabBundle::pathBytesMax && std::ranges::none_of(path, isForbidden) &&
        std::ranges::none_of(splitAt(path, '/'), isHidden);
}

Status validateBundleFiles(const LabBundle::Files& files)
{
    if (files.size() > LabBundle::filesMax)
        return fail(ErrorKind::Limit, "the lab has more than " + std::to_string(LabBundle::filesMax) + " files");
    std::size_t bytes = 0;
    for (const auto& [path, text] : files) {
        if (!isSafeBundlePath(path))
            return fail(ErrorKind::InvalidInput,
                "the file “" + path.substr(0, LabBundle::pathBytesMax) +
                    "” cannot be passed on: it is hidden, outside the lab, or has an unusual name");
        if (const auto child = files.lower_bound(path + "/");
            child != files.end() && child->first.starts_with(path + "/"))
            return fail(ErrorKind::InvalidInput, "“" + path + "” is both a file and a folder");
        bytes += text.size();
    }
    if (bytes > LabBundle::bytesMax)
        return fail(ErrorKind::Limit,
            "the files of the lab are larger than " + std::to_string(LabBundle::bytesMax / 1024 / 1024) + " MiB");
    return {};
}

/// Checks that the lab loads with each of its timing presets. Returns the exercise as loaded with the first preset. The
/// result's `material` includes the files used by all presets.
Result<Exercise> loadInAllTimings(const Disk& disk, const std::string& folder)
{
    auto first = loadExercise(disk, folder);
    HALAB_TRY(first);
    if (first->timings.size() > LabBundle::timingsMax)
        return fail(ErrorKind::Limit, "the lab has more than " + std::to_string(LabBundle::timingsMax) + " timings");
    for (std::size_t i = 1; i < first->timings.size(); ++i) {
        auto other = loadExercise(disk, folder, first->timings[i]);
        HALAB_TRY(other);
        first->material.merge(other->material);
    }
    return first;
}

bool isTranslationFileName(const std::string& name)
{
    const auto parts = splitAt(name, '.');
    return parts.size() == 3 && isValidLanguageCode(parts[1]) && name == translationFile(exerciseFile, parts[1]);
}

/// Copies `material`, the files referenced by lab.yaml, into `files`. A file whose path contains ".." gets a new path
/// inside the lab folder, and lab.yaml is updated to match.
void addReferencedFiles(const LabBundle::Files& material, LabBundle::Files& files)
{
    std::vector<std::string> outside;
    for (const auto& [source, text] : material) {
        if (std::ranges::contains(splitAt(source, '/'), ".."))
            outside.push_back(source);
        else
            files[cleanFilePath(source)] = text;
    }
    std::ranges::stable_sort(outside, std::greater(), &std::string::size); // one path may contain another
    for (const auto& source : outside) {
        auto path = cleanFilePath("/" + source).substr(1);
        while (files.contains(path) && files[path] != material.at(source))
            path.insert(0, "shared/");
        files[path] = material.at(source);
        replaceAll(files[exerciseFile], source, path);
    }
}

} // namespace

Result<LabBundle> LabBundle::read(const Disk& disk, const std::string& folder)
{
    const auto exercise = loadInAllTimings(disk, folder);
    HALAB_TRY(exercise);
    Files files;
    LabFiles inFolder(disk, folder); // does not follow symlinks out of the folder
    for (const auto& name : disk.list(folder)) {
        if (name != exerciseFile && name != notesFile && !isTranslationFileName(name))
            continue;
        auto text = inFolder.read(name);
        if (!text)
            return fail(text.error().kind, folder + "/" + name + " " + text.error().message);
        files[name] = std::move(*text);
    }
    addReferencedFiles(exercise->material, files);
    return fromFiles(std::move(files));
}

Result<LabBundle> LabBundle::fromFiles(Files files)
{
    HALAB_TRY(validateBundleFiles(files));
    const std::string folder = "lab";
    Files mounted;
    for (const auto& [path, text] : files)
        mounted[folder + "/" + path] = text;
    const auto world = makeSimulatedWorld();
    auto& host = world->addHost({.name = "bundle", .publishedPorts = {}, .mountedFiles = std::move(mounted)});
    const auto exercise = loadInAllTimings(host.disk(), folder);
    HALAB_TRY(exercise);
    // on another machine, the lab folder has a different name and neighbours
    for (const auto& [source, text] : exercise->material)
        if (std::ranges::contains(splitAt(source, '/'), ".."))
            return fail(ErrorKind::InvalidInput, "the file “" + source + "” is outside the lab");
    LabBundle out;
    out.m_files = std::move(files);
    out.m_id = exercise->id;
    return out;
}

Result<LabBundle> LabBundle::fromBytes(std::string_view bytes)
{
    const auto damaged = [] { return fail(ErrorKind::InvalidInput, "the files of the lab are damaged"); };
    const auto plain = gunzip(bytes, packedBytesMax);
    if (!plain)
        return plain.error().kind == ErrorKind::Limit
            ? fail(ErrorKind::Limit, "the lab is too large (limit: " + std::to_string(bytesMax >> 20U) + " MiB)")
            : damaged();
    std::string_view rest = *plain;
    if (!rest.starts_with(bundleHeader))
        return fail(ErrorKind::Unsupported, "this is not a lab, or it needs a later version of HA Lab");
    rest.remove_prefix(bundleHeader.size());
    Files files;
    while (!rest.empty() && files.size() <= filesMax) {
        const auto space = rest.find(' '), end = rest.find('\n');
        std::size_t size = 0;
        if (end == std::string_view::npos || space > end)
            return damaged();
        const auto number = std::from_chars(rest.data(), rest.data() + space, size);
        if (number.ec != std::errc{} || number.ptr != rest.data() + space || size > rest.size() - end - 1 ||
            !files.emplace(rest.substr(space + 1, end - space - 1), rest.substr(end + 1, size)).second)
            return damaged();
        rest.remove_prefix(end + 1 + size);
    }
    return fromFiles(std::move(files));
}

std::string LabBundle::uncompressedBytes() const
{
    std::string out(bundleHeader);
    for (const auto& [path, text] : m_files)
        out += std::to_string(text.size()) + " " + path + "\n" + text;
    return out;
}

std::string LabBundle::toBytes() const
{
    constexpr int bestCompression = 9;
    return gzip(uncompressedBytes(), bestCompression);
}

std::string LabBundle::digest() const { return sha256Hex(uncompressedBytes()); }

Result<LabBundle> LabBundle::forStudents(std::vector<std::string>* removals) const
{
    static const Regex allowsSecrets = *Regex::compile(R"((?m)^# halab: allow secret\b)");
    auto out = *this;
    out.m_files.erase(notesFile);
    if (allowsSecrets.matches(m_files.at(exerciseFile)))
        return out;
    redact::Redactor redactor(
        {.scope = redact::RedactionScope::Recognized, .comments = redact::CommentHandling::Redact});
    for (int pass = 0; pass < 2; ++pass) // the second pass removes copies that precede their secret
        for (auto& [path, text] : out.m_files)
            if (auto redacted = redactor.redactFile(path, text); redacted != toUtf8(text))
                text = std::move(redacted);
    if (redactor.removals().empty())
        return out;
    const auto secrets = redactor.secrets();
    for (const auto& [path, text] : out.m_files)
        HALAB_TRY(secrets.verifyAbsent(text, path));
    if (removals != nullptr)
        *removals = redactor.removals();
    return fromFiles(std::move(out.m_files));
}

Status LabBundle::extractTo(Disk& disk, const std::string& folder) const
{
    if (!disk.list(folder).empty())
        return fail(ErrorKind::InvalidInput, folder + " already contains files");
    return disk.apply(FileChanges::inFolder(folder, m_files));
}

Status LabBundle::extractOver(Disk& disk, const std::string& folder) const
{
    return disk.apply(makePrivateCopies(disk, folder, m_files));
}

} // namespace halab::lab
