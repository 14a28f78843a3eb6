#pragma once

#include <QObject>

namespace halab::app {

class ExportPage;
class LabController;
class WindowPages;

/// The lab as files for real servers. It waits meanwhile.
class LabExport : public QObject {
    Q_OBJECT

public:
    LabExport(LabController& controller, WindowPages& pages);

    void show();
    ExportPage* page() const { return m_page; } ///< null before it was first asked for

private:
    LabController& m_controller;
    WindowPages& m_pages;
    ExportPage* m_page = nullptr;
};

} // namespace halab::app
