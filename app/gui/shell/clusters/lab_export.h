#pragma once

#include "base/result.h"

#include <QObject>

#include <functional>
#include <map>
#include <optional>
#include <string>

namespace halab::lab {
struct ClusterDesign;
}

namespace halab::app {

class ExportPage;
class LabController;
class WindowPages;
struct ExportInput;

/// Opens the export page, which turns the running lab into files for real servers. The lab is paused meanwhile.
class LabExport : public QObject {
    Q_OBJECT

public:
    LabExport(LabController& controller, WindowPages& pages);

    void show();
    /// Updates the export that the cluster belongs to, once the user has seen the changes. Then calls `then`, or
    /// returns to the cluster if that is empty.
    void saveProject(const std::function<void()>& then);
    ExportPage* page() const { return m_page; } ///< Returns the export page, or nullptr if it has never been shown.

private:
    /// Makes the export the place where a drawn cluster is saved, unless it has one. See ExportPage::saved().
    void onSaved(const QString& folder, bool isComplete);
    /// Calls showDesign(). Asks first if a drawn design has receivers, but some of its alerts reach none.
    void confirmDeliveries();
    void showDesign();
    Result<ExportInput> makeInput(const lab::ClusterDesign& design) const;

    LabController& m_controller;
    WindowPages& m_pages;
    ExportPage* m_page = nullptr;
    std::map<std::string, std::string> m_shownFiles; ///< The lab files of the cluster that the page shows.
    std::optional<std::function<void()>> m_afterSave; ///< Set while the page is open only for saveProject().
};

} // namespace halab::app
