#pragma once

// "Apply to my files…": shows the patch from an edited design to the user's files, and applies or saves it.

#include "common/output/file_patch.h"
#include "pairing/design_patch.h"

#include <QDialog>

namespace halab::app {

class PatchDialog : public QDialog {
    Q_OBJECT
public:
    /// `notes` has the edits that `patch` lacks, and the rollout of the servers that it adds.
    PatchDialog(const FilePatch& patch, const pairing::DesignPatch& notes, QWidget* parent);

Q_SIGNALS:
    void applied(const QString& message);
};

} // namespace halab::app
