#pragma once

#include <QObject>

namespace halab::app {

class ExportPage;
class LabController;
class WindowPages;

/// Opens the export page, which turns the running lab into files for real servers. The lab is paused meanwhile.
class LabExport : public QObject {
    Q_OBJECT

public:
    LabExport(LabController& controller, WindowPages& pages);

    void show();
    ExportPage* page() const { return m_page; } ///< Returns the export page, or nullptr if it has never been shown.

Q_SIGNALS:
    void saveRequested(); ///< Asks to save the cluster to its folder.

private:
    /// Makes the design in an export the cluster's folder, unless it has another one.
    void adoptProject(const QString& labFolder);
    /// Calls showDesign(). Asks first if a drawn design has receivers, but some of its alerts reach none.
    void confirmDeliveries();
    void showDesign();

    LabController& m_controller;
    WindowPages& m_pages;
    ExportPage* m_page = nullptr;
};

} // namespace halab::app
