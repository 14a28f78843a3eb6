#pragma once

// "Apply to my files…": shows the patch from an edited design to the user's files, and applies or saves it. This is the
// only code that writes to those files.

#include <QDialog>

#include <map>
#include <string>
#include <vector>

namespace halab::app {

class WrapLabel;

struct FilePatch {
    struct File {
        std::string before, after;
    };

    std::string folder; ///< Absolute.
    std::map<std::string, File> files; ///< By the path relative to `folder`.
    std::vector<std::string> omissions; ///< A sentence for each edit that the patch lacks.

    /// Returns the patch as `git apply` reads it in `folder`.
    std::string toUnifiedDiff() const;
};

class PatchDialog : public QDialog {
    Q_OBJECT
public:
    PatchDialog(FilePatch patch, QWidget* parent);

Q_SIGNALS:
    void applied();

private:
    /// Returns the files whose text on the disk is no longer the one that the patch starts from.
    std::vector<std::string> findChangedFiles() const;
    /// Shows which files have changed meanwhile. Returns false if there are any.
    bool checkFiles();
    void apply();
    void save();

    FilePatch m_patch;
    WrapLabel* m_error;
};

} // namespace halab::app
