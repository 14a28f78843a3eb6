#pragma once

// A chosen list of exercises, which `halab pack` writes into a copy of the page.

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
        std::string name; ///< of its folder
        std::optional<lab::LabBundle> own = {}; ///< none: the page has it
    };

    static constexpr std::size_t labsMax = 100; ///< the points of so many fit into a learning platform's record
    static constexpr std::size_t titleLettersMax = 200; ///< as in a SCORM manifest
    static constexpr std::size_t bytesMax = 8UL * 1024 * 1024; ///< of its JSON

    std::string title; ///< may be empty
    bool isScorm = false;
    std::vector<Lab> labs;
};

std::string toJson(const CoursePack& pack);
Result<CoursePack> coursePackFrom(std::string_view text);

/// The first file of a packed page. It lists the others, and marks a folder or a .zip as one that may be replaced.
inline constexpr std::string_view packListName = "halab-pack.txt";

/// The files of the page in `pageFolder` with the pack in it, and for SCORM with its manifest. index.html is the last.
Result<std::vector<ZipEntry>> packedPage(const CoursePack& pack, const Disk& disk, const std::string& pageFolder);

} // namespace halab::app
