#pragma once

// A change of the user's own files, byte for byte. `halab pair` and the window print, save and apply it. This is the
// only code that writes to those files.

#include "base/edit/text_edit.h"
#include "pairing/pair.h"
#include "redact/secret_lines.h"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace halab::app {

struct FilePatch {
    struct File {
        std::optional<std::string> before; ///< std::nullopt for a new file.
        std::string after;
        bool isRemoved = false; ///< If true, `after` is empty.
        bool isPrivateCopy = false; ///< True for a new file whose original not everybody can read.
        redact::SecretLines secretLines = {};
    };

    std::string folder;
    std::map<std::string, File> files = {}; ///< By the path relative to `folder`.
    edit::FileTexts secretFiles = {}; ///< Written by apply(), and in no diff. See writeSecretFiles().

    /// Returns the patch as `git apply` reads it in `folder`. Its context avoids secrets as far as git allows.
    std::string toUnifiedDiff() const;
    /// Returns the patch for display. It equals toUnifiedDiff() unless that holds a secret.
    std::string toMaskedDiff() const;
    /// Returns the git command that takes toUnifiedDiff() on standard input, in the current working directory.
    std::string formatGitCommand() const;
    /// Returns a warning if git would make a private file readable, or change an owner. Otherwise returns "".
    std::string describeGitRisk() const;
    /// Returns a line such as "compose.yaml +9 -1, ha.yml new".
    std::string summarize() const;
    /// Fails if a file has changed meanwhile, or is read-only.
    Status checkFiles() const;
    /// Changes all files or none. Removes the folders that become empty. Returns the folder with the previous files.
    Result<std::string> apply() const;
};

/// Returns the bytes of the files that decodeTextFile() has changed to get `texts`. Their names start at `base`.
edit::FileTexts readEncodedOriginals(const std::string& base, const edit::FileTexts& texts);

/// The decoded texts of the user's files, and the bytes of those that differ from them.
struct OriginalFiles {
    std::string folder; ///< The folder of the patch.
    std::string base; ///< The folder at which relative names start. Empty for the working directory.
    edit::FileTexts texts, encoded = readEncodedOriginals(base, texts);
};

/// Returns the patch to the `changed` texts. Fails if a file is outside the folder, or has an encoding that git cannot
/// patch. `removed` names files of `originals` that the patch deletes.
Result<FilePatch> makeFilePatch(
    const OriginalFiles& originals, const edit::FileTexts& changed, const std::set<std::string>& removed = {});
/// Like the above, for `changed` texts that include those of `pair`. Adds what else the pair writes and removes.
Result<FilePatch> makePairPatch(
    const OriginalFiles& originals, const edit::FileTexts& changed, const pairing::PairResult& pair);

} // namespace halab::app
