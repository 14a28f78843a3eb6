#pragma once

#include "app/lab_window.h"
#include "app/painted_texts.h"
#include "common/node_state/state_history.h"
#include "gui/views/topology/topology_view.h"
#include "gui/workspace/panes/lab_panes.h"

#include <QPainterPath>
#include <QTest>

namespace halab::test {

/// Measures the topology view at the end of every step of a lab, in the space that a 1366 × 768 window gives it. The
/// drawing must fill the width, show the nodes' state, have long links, and cut no text.
class PictureSpace {
public:
    /// Opens a window to find the size of its topology view.
    PictureSpace()
    {
        QSettings().setValue("details", false);
        LabWindow lab({1366, 768});
        lab.open("silence-sync");
        Student(lab.window()).rest();
        const auto& topology = *lab.page().topology();
        [&] { QVERIFY(topology.width() >= lab.window().width() - lab.page().guide()->width() - 1); }();
        m_size = topology.size();
    }

    void beginLab()
    {
        m_view = std::make_unique<app::TopologyView>();
        m_view->resize(m_size);
        m_view->setHasFooters(true);
        m_problems.clear();
        m_step = -1;
    }

    void observe(const lab::Snapshot& snapshot, const app::StateHistory& history)
    {
        const int finished = std::exchange(m_step, snapshot.guide.currentStep);
        if (finished < 0 || finished == m_step)
            return;
        m_view->showSnapshot(
            std::make_shared<const lab::Snapshot>(snapshot), history.forStep(snapshot, snapshot.guide, finished));
        m_problems << findProblems(*m_view);
    }

    /// Fails the test if a step had a problem. Saves the last step as the screenshot space-NAME.
    void verifyLab(const QString& name)
    {
        QVERIFY(m_view->snapshot());
        saveScreenshot(*m_view, "space-" + name);
        m_problems.removeDuplicates();
        QVERIFY2(m_problems.isEmpty(), qPrintable(m_problems.join("; ")));
    }

private:
    static QStringList findProblems(app::TopologyView& view)
    {
        QStringList problems;
        QRectF drawing;
        for (const auto& node : view.plan().nodes)
            drawing |= view.cardRect(QString::fromStdString(node.name));
        if (drawing.width() < 0.85 * view.width() || !QRectF(view.rect()).contains(drawing))
            problems << QStringLiteral("the drawing is %1 × %2").arg(drawing.width()).arg(drawing.height());
        if (!view.state().cards.empty() && !view.showsState())
            problems << QStringLiteral("the cards omit their state");
        for (const auto& link : view.plan().links) {
            const int length = qRound(view.linkPath(link).length());
            if (length < 80 && linkVisibility(view.plan(), link, view.focus()) != lab::picture::LinkVisibility::Hidden)
                problems << QStringLiteral("%1 to %2: %3 px").arg(link.from.c_str(), link.to.c_str()).arg(length);
        }
        TextRecordingDevice recorder(view);
        QPainter painter(&recorder);
        view.paintEntireScene(painter);
        for (const auto& painted : recorder.texts())
            if (painted.text.contains(u'…') || painted.bounds.width() > painted.clipRect.width() + 2)
                problems << "cut: " + painted.text;
        return problems;
    }

    QSize m_size;
    std::unique_ptr<app::TopologyView> m_view;
    QStringList m_problems;
    int m_step = -1;
};

} // namespace halab::test
