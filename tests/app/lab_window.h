#pragma once

// The real window for a test: settings of its own, labs of the project, pictures by name. Its labs run in the
// simulated world unless the test asks for loopback.

#include "app/screenshots.h"
#include "app/student.h"
#include "gui/kit/theme/theme.h"
#include "gui/learn/guide/guide_panel.h"
#include "gui/shell/clusters/cluster_tools.h"
#include "gui/shell/clusters/lab_drill.h"
#include "gui/shell/clusters/live_verdict.h"
#include "gui/shell/explainer.h"
#include "gui/shell/opening/file_opener.h"
#include "gui/shell/clusters/lab_export.h"
#include "gui/shell/opening/lab_opener.h"
#include "gui/shell/opening/run_files.h"
#include "gui/shell/teaching.h"
#include "gui/shell/window_pages.h"
#include "common/drafts/draft_file.h"

#include <QPushButton>
#include <QSettings>
#include <QTemporaryDir>

#include <memory>

namespace halab::test {

class LabWindow {
public:
    /// Once a test class, before the first window.
    static void useOwnSettings()
    {
        static const QTemporaryDir folder;
        QCoreApplication::setOrganizationName(QStringLiteral("halab-tests"));
        QCoreApplication::setApplicationName(QStringLiteral("halab-tests"));
        QSettings::setDefaultFormat(QSettings::IniFormat);
        QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, folder.path());
        QSettings().clear();
        app::Theme::instance().apply(app::Theme::Mode::Light);
    }

    /// If false, a new window first discards the classes that earlier tests have left open.
    static inline bool offersInterruptedClasses = false;

    static QString labs() { return qEnvironmentVariable("HALAB_SOURCE_DIR", QStringLiteral(".")) + QStringLiteral("/labs"); }

    explicit LabWindow(QSize size = {1440, 900}, const QString& labsFolder = labs())
    {
        if (const auto pauses = QStringLiteral("labPauses"); !QSettings().contains(pauses))
            QSettings().setValue(pauses, false); // a lab's own pauses are for tests that ask for them
        if (const auto details = QStringLiteral("details"); !QSettings().contains(details))
            QSettings().setValue(details, true); // lesson_layout_test.cpp is about the view without them
        if (const auto everything = QStringLiteral("showEverything"); !QSettings().contains(everything))
            QSettings().setValue(everything, true); // calm_view_test.cpp is about the calm view
        if (const auto way = QStringLiteral("course/way"); !QSettings().contains(way))
            QSettings().setValue(way, QString()); // takeaway_test.cpp is about the main path
        if (!offersInterruptedClasses)
            for (const auto& draft : app::DraftFile::findAbandoned(app::DraftFile::Kind::Class))
                draft->remove();
        m_window = std::make_unique<app::MainWindow>(labsFolder);
        m_window->drill().liveVerdict().setAutomatic(false); // for tests that ask for it, because it takes all cores
        // tests/manual/pictures.sh takes the README's pictures on loopback.
        m_window->labOpener().setOptions({.runtime = qEnvironmentVariable("HALAB_RUNTIME", "simulated").toStdString()});
        if (QSettings().value(QStringLiteral("details")).toBool())
            skipFinishedSteps();
        m_window->resize(size);
        m_window->show();
        [this] { QVERIFY(QTest::qWaitForWindowActive(m_window.get(), waitTimeoutMs)); }();
    }

    app::MainWindow& window() { return *m_window; }
    app::LabPage& page() { return *m_window->labPage(); }

    /// Labs that are opened from now on have real sockets and real time. The class ends with HALAB_REAL_TIME_TEST.
    void useLoopback() { m_window->labOpener().setOptions({.runtime = "loopback"}); }

    /// Comes back at the first step, and soon: for a test that is not about how a lab starts.
    void open(const QString& lab)
    {
        m_window->openLab(lab, QStringLiteral("classroom"));
        Student student(*m_window);
        QVERIFY2(student.hurryUntil([&] { return !student.step().isEmpty(); }), student.story());
    }

    /// A picture of the whole window once it has come to rest.
    void picture(const QString& name)
    {
        Student(*m_window).rest();
        saveScreenshot(*m_window, name);
    }

    void pictures(const QString& name)
    {
        picture(name + QStringLiteral("-light"));
        app::Theme::instance().apply(app::Theme::Mode::Dark);
        saveScreenshot(*m_window, name + QStringLiteral("-dark"));
        app::Theme::instance().apply(app::Theme::Mode::Light);
    }

private:
    /// Presses "Next step" as soon as it appears, for tests that are not about reading a finished step.
    void skipFinishedSteps()
    {
        auto* next = page().guide()->findChild<QPushButton*>(QStringLiteral("nextStep"));
        QObject::connect(&m_window->controller(), &app::LabController::snapshotChanged, next, [next] {
            while (!next->isHidden())
                next->click();
        });
    }

    std::unique_ptr<app::MainWindow> m_window;
};

/// Waits until the window has read the files that it was asked to open.
inline bool waitForOpenedFiles(app::MainWindow& window)
{
    return waitFor([&] { return window.findChild<QWidget*>(QStringLiteral("openProgress")) == nullptr; });
}

inline void openFiles(app::MainWindow& window, const QStringList& paths)
{
    window.fileOpener().open(paths);
    QVERIFY(waitForOpenedFiles(window));
}

} // namespace halab::test
