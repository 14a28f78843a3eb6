#pragma once

#include "app/lab_window.h"
#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/configuration/file_editor.h"
#include "gui/shell/clusters/cluster_editing.h"
#include "gui/shell/clusters/design_drafts.h"

#include <QPushButton>
#include <QSignalSpy>

#include <memory>
#include <string>

namespace halab::test {

/// A window with drafts. Edit number N leaves the text "edit-N" in the cluster.
struct DraftingWindow {
    LabWindow lab;
    app::DesignDrafts drafts{lab.window().controller(), lab.page(), lab.window().labOpener(), &lab.window()};
    app::ClusterTools& tools = *lab.page().cluster();
    app::FileEditor& editor = *lab.page().inspector()->configurationPage()->editor();

    bool showFile()
    {
        if (!waitFor([&] { return lab.page().snapshot() != nullptr; }))
            return false;
        lab.page().select("alertmanager-1");
        lab.page().inspector()->tabs()->setCurrent("config");
        return waitForEngine() && waitFor([&] { return editor.text().contains("route:"); });
    }
    bool open()
    {
        lab.window().labOpener().openCluster(
            app::clusterFromCounts({.prometheus = 1, .alertmanagers = 1, .targets = 1}));
        return showFile();
    }
    bool waitForEngine()
    {
        const auto isDone = std::make_shared<bool>(false);
        lab.window().controller().fetchDesign(&tools, [isDone](const auto&) { *isDone = true; });
        return waitFor([&] { return *isDone; });
    }
    bool edit(int number, bool isTyped)
    {
        if (isTyped)
            editor.replaceText(editor.text() + QString("# edit-%1\n").arg(number));
        else
            tools.editing().request({.verb = lab::DesignEdit::rename, .to = "edit-" + std::to_string(number)});
        return waitForEngine();
    }
    bool save(const QString& folder)
    {
        if (tools.savedFolder().isEmpty())
            tools.markSaved(folder); // instead of the file dialog
        QSignalSpy saved(&tools, &app::ClusterTools::unsavedWorkResolved);
        lab.window().labOpener().saveCluster();
        return saved.wait(waitTimeoutMs);
    }
    bool restore()
    {
        QSignalSpy restored(&tools, &app::ClusterTools::statusMessage);
        drafts.findChild<QPushButton*>("restoreDraft")->click();
        return restored.wait(waitTimeoutMs) && showFile();
    }
    QString content() { return QString::fromStdString(lab.page().snapshot()->guide.title) + '\n' + editor.text(); }
};

} // namespace halab::test
