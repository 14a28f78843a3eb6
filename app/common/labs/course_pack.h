#pragma once

// A selection of exercises, which `halab pack` embeds in a copy of the web build.

#include "base/result.h"
#include "base/zip.h"
#include "host/disk.h"
#include "lab/loading/lab_bundle.h"

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::app {

struct CoursePack {
    struct Lab {
        std::string name; ///< The name of the lab's folder.
        std::optional<lab::LabBundle> bundle = {}; ///< The files of a user's own lab; std::nullopt for a built-in lab.
    };

    /// The maximum number of labs in a pack. A learning platform stores only limited progress data, and the scores of
    /// all labs must fit into that data.
    static constexpr std::size_t labsMax = 100;
    /// The maximum length of the course title, in characters. This is the limit of a SCORM manifest.
    static constexpr std::size_t titleLengthMax = 200;
    static constexpr std::size_t bytesMax = 8UL * 1024 * 1024; ///< The maximum size of the pack as JSON.

    std::string title; ///< The title of the course. May be empty.
    bool isScorm = false;
    std::vector<Lab> labs;
};

std::string toJson(const CoursePack& pack);
Result<CoursePack> parseCoursePack(std::string_view text);

/// The name of the index file, which comes first in a course pack and lists the other files. A folder or zip that
/// contains this file is safe to replace.
inline constexpr std::string_view packListName = "halab-pack.txt";

/// Returns the files of the web build in `pageFolder` with `pack` embedded, plus a manifest for SCORM. index.html comes
/// last.
Result<std::vector<ZipEntry>> buildPackFiles(const CoursePack& pack, const Disk& disk, const std::string& pageFolder);

} // namespace halab::app
