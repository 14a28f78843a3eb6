#pragma once

// The buttons that apply or save a patch, for the pair page and the patch dialog. A browser can only save it.

#include "common/output/file_patch.h"

#include <QWidget>

class QPushButton;

namespace halab::app {

class PatchButtons : public QWidget {
    Q_OBJECT
public:
    explicit PatchButtons(QWidget* parent);

    /// Enables the buttons if `patch` has changes.
    void setPatch(FilePatch patch);
    /// Returns false in a browser, and for a draft that does not know its folder.
    static bool canApply(const FilePatch& patch);

Q_SIGNALS:
    void applied(const QString& message);
    void saved();
    void failed(const QString& message);

private:
    void apply();
    void save();

    FilePatch m_patch;
    QPushButton *m_save, *m_apply;
};

} // namespace halab::app
