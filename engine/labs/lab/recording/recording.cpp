#include "lab/recording/recording.h"

#include "base/file_path.h"
#include "base/gzip_stream.h"
#include "base/i18n.h"
#include "host/standard_input.h"
#include "host/world.h"
#include "lab/loading/loader.h"
#include "lab/recording/recording_reader.h"

namespace halab::lab {

namespace {

Result<Recording> validateRecording(SharedText file)
{
    if (!looksLikeRecording(std::string_view(*file).substr(0, recordingPrefixBytes)))
        return fail(ErrorKind::InvalidInput, "this is not a recording of HA Lab");
    RecordingReader reader(*file);
    while (true) {
        const auto entry = reader.next();
        HALAB_TRY(entry);
        if (!*entry)
            return Recording{
                .lab = reader.lab(), .entries = RecordedEntries(std::move(file)), .result = reader.result()};
    }
}

/// Reads a file of any size if it begins like a recording. Of another large file, reads only the beginning.
Result<std::string> readRecordingBytes(const Disk& disk, const std::string& path)
{
    const auto file = disk.follow(path);
    if (!file || !file->isRegular)
        return disk.read(path); // a pipe can be read only once, and has a limit of its own
    auto prefix = disk.readRange(path, 0, recordingPrefixBytes);
    return prefix && looksLikeRecording(*prefix) ? disk.readRange(path, 0, file->bytes) : prefix;
}

} // namespace

RecordedEntries::Iterator::Iterator(std::string_view file)
    : m_reader(std::make_shared<RecordingReader>(file))
{
    ++*this;
}

RecordedEntries::Iterator& RecordedEntries::Iterator::operator++()
{
    m_entry = m_reader->next().value_or(std::nullopt);
    return *this;
}

bool looksLikeRecording(std::string_view prefix)
{
    constexpr std::string_view signature = "{\"halab_recording\":";
    std::string text;
    // The prefix of a longer file decompresses to some text before it fails as truncated, so ignore the error.
    (void)forEachGzipChunk(prefix, [&](std::string_view piece) -> Status {
        text += piece.substr(0, signature.size());
        return text.size() < signature.size() ? Status{} : fail(ErrorKind::Canceled, "that is enough");
    });
    return text.starts_with(signature);
}

Result<Recording> readRecording(std::string_view bytes)
{
    return validateRecording(std::make_shared<const std::string>(bytes));
}

Result<Recording> readRecordingFile(const Disk& disk, const std::string& path)
{
    auto bytes = readRecordingBytes(disk, pathOfArgument(path));
    HALAB_TRY(bytes);
    auto recording = validateRecording(std::make_shared<const std::string>(std::move(*bytes)));
    if (!recording)
        recording.error().file = path;
    return recording;
}

std::optional<std::string> layoutPathOf(const RecordedLab& lab, const std::string& path)
{
    auto cleaned = cleanFilePath(labFolder(lab) + "/" + path);
    if (cleaned == ".." || cleaned.starts_with("../"))
        return std::nullopt;
    return cleaned;
}

std::string labFolder(const RecordedLab& lab) { return "labs/" + lab.id; }

std::map<std::string, std::string> layoutOf(const RecordedLab& lab)
{
    std::map<std::string, std::string> out;
    for (const auto& [path, text] : lab.files)
        out[layoutPathOf(lab, path).value_or(path)] = text;
    return out;
}

Result<Exercise> exerciseOf(const RecordedLab& lab)
{
    const auto world = makeSimulatedWorld();
    auto& host = world->addHost({.name = "recording", .publishedPorts = {}, .mountedFiles = layoutOf(lab)});
    auto exercise = loadExercise(host.disk(), labFolder(lab), lab.timing, lab.seed, lab.part);
    if (exercise)
        translate(host.disk(), I18n::language(), *exercise);
    return exercise;
}

} // namespace halab::lab
