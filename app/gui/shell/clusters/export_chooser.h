#pragma once

#include <QObject>

namespace halab::app {

class LabController;
class LabExport;
class LabOpener;
class WindowPages;

/// Fills the start page's Export menu. Each entry opens a cluster and goes on to its export page, so that Back leads to
/// the editor.
class ExportChooser : public QObject {
    Q_OBJECT

public:
    ExportChooser(LabController& controller, WindowPages& pages, LabOpener& labs, LabExport& labExport);

private:
    void fillMenu();
    /// Call it after opening a cluster. Does nothing if that has led to an error or a question instead.
    void exportWhenStarted();

    WindowPages& m_pages;
    LabOpener& m_labs;
    bool m_isWaiting = false;
};

} // namespace halab::app
