#pragma once

// A window that presents a talk, and lets the audience in as a teacher does.

#include "app/lab_window.h"
#include "gui/shell/presentation_launcher.h"
#include "gui/teach/classroom/class_host.h"
#include "gui/teach/present/presentation_windows.h"
#include "gui/teach/present/presenter.h"
#include "gui/teach/present/projector_view.h"
#include "oracle/processes.h"

#include <QDialog>
#include <QPushButton>
#include <QSpinBox>

namespace halab::test {

class VotingRoom {
public:
    /// Presents the track or the lab `name`.
    explicit VotingRoom(const std::string& name)
    {
        teaching().presentations().present(app::planNamedTalk({name}, "classroom").value());
        projector().showNormal();
        projector().resize(1280, 720);
    }

    app::MainWindow& window() { return m_lab.window(); }
    app::Teaching& teaching() { return window().teaching(); }
    app::ClassHost& host() { return *teaching().classHost(); }
    app::Presenter& presenter() { return teaching().stage()->presenter(); }
    app::ProjectorView& projector() { return teaching().stage()->projector(); }
    app::SceneFrame frame() { return presenter().visibleFrame(); }
    QString status() { return frame().room.status.join(' '); }

    /// Clicks the projector's button, and accepts the default address with a free port. The class has no web app.
    bool letAudienceIn()
    {
        auto* button = projector().findChild<QPushButton*>("letAudienceIn");
        if (!waitFor([&] { return button->isVisible(); }))
            return false;
        QTest::mouseClick(button, Qt::LeftButton);
        const auto* dialog = projector().findChild<QDialog*>("openClass");
        if (!dialog)
            return false;
        dialog->findChild<QSpinBox*>("classPort")->setValue(freePort());
        dialog->findChild<QPushButton*>("openClassNow")->click();
        host().setWebAppFolder({});
        return host().isOpen() && waitFor([&] { return frame().room.url == host().url(); });
    }

    /// Presses Space, and waits for the scene that follows.
    bool advance()
    {
        QTest::keyClick(&projector(), Qt::Key_Space);
        return waitFor([&] { return presenter().shown() && !presenter().isRunning(); });
    }
    bool advanceUntil(const std::function<bool()>& condition)
    {
        if (!waitFor([&] { return presenter().shown() != nullptr; }))
            return false;
        while (!condition())
            if (presenter().isOver() || !advance())
                return false;
        return true;
    }
    bool advanceToVote()
    {
        return advanceUntil([&] { return presenter().isVoteOpen(); });
    }

private:
    LabWindow m_lab;
};

} // namespace halab::test
