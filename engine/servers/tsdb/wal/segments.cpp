#include "tsdb/wal/segments.h"

#include <algorithm>
#include <cstdio>

namespace halab::tsdb::wal {

namespace {

constexpr char checkpointPrefix[] = "checkpoint.";

/// As Go's Atoi, for what may be the number of a segment.
std::optional<SegmentIndex> segmentIndexOf(std::string_view name)
{
    if (name.empty() || name.size() > 9 || name.find_first_not_of("0123456789") != std::string_view::npos)
        return std::nullopt;
    SegmentIndex index = 0;
    for (const char digit : name)
        index = index * 10 + static_cast<SegmentIndex>(digit - '0');
    return index;
}

std::string paddedIndex(SegmentIndex index)
{
    char text[16];
    std::snprintf(text, sizeof text, "%08u", index);
    return text;
}

} // namespace

std::string segmentPath(const std::string& folder, SegmentIndex index) { return folder + "/" + paddedIndex(index); }

Result<std::vector<SegmentIndex>> listSegments(const Disk& disk, const std::string& folder)
{
    std::vector<SegmentIndex> out;
    for (const auto& name : disk.list(folder))
        if (const auto index = segmentIndexOf(name))
            out.push_back(*index);
    std::sort(out.begin(), out.end());
    for (std::size_t i = 1; i < out.size(); ++i)
        if (out[i] != out[i - 1] + 1)
            return fail(ErrorKind::InvalidInput, "segments are not sequential");
    return out;
}

CheckpointFolder checkpointFolder(const std::string& folder, SegmentIndex index)
{
    return {index, folder + "/" + checkpointPrefix + paddedIndex(index)};
}

std::vector<CheckpointFolder> listCheckpoints(const Disk& disk, const std::string& folder)
{
    std::vector<CheckpointFolder> out;
    for (const auto& entry : disk.list(folder)) {
        std::string_view name = entry;
        if (!name.starts_with(checkpointPrefix) || !name.ends_with('/'))
            continue;
        name.remove_suffix(1);
        if (const auto index = segmentIndexOf(name.substr(sizeof checkpointPrefix - 1)))
            out.push_back({*index, folder + "/" + std::string(name)});
    }
    std::sort(out.begin(), out.end(), [](const auto& a, const auto& b) { return a.index < b.index; });
    return out;
}

std::optional<CheckpointFolder> lastCheckpoint(const Disk& disk, const std::string& folder)
{
    auto all = listCheckpoints(disk, folder);
    return all.empty() ? std::nullopt : std::optional(std::move(all.back()));
}

std::uint64_t folderBytes(const Disk& disk, const std::string& folder)
{
    std::uint64_t bytes = 0;
    for (const auto& name : disk.list(folder)) {
        const auto path = folder + "/" + name;
        if (!name.ends_with('/'))
            bytes += disk.size(path).value_or(0);
        else if (name.starts_with(checkpointPrefix))
            bytes += folderBytes(disk, path.substr(0, path.size() - 1));
    }
    return bytes;
}

} // namespace halab::tsdb::wal
