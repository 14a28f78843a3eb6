// Measures the topology view at the end of every step of every lab, in the space that a 1366 × 768 window gives it.
// Saves the last step of each lab as a screenshot named space-LAB.

#include "app/lab_window.h"
#include "app/painted_texts.h"
#include "app/played_lab.h"
#include "gui/views/topology/state_history.h"
#include "gui/views/topology/topology_view.h"
#include "gui/workspace/panes/lab_panes.h"
#include "support/registry.h"

#include <QDir>
#include <QPainterPath>
#include <QTest>

using namespace halab;
using namespace halab::app;

class PictureSpaceTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        test::LabWindow::useOwnSettings();
        QSettings().setValue("details", false);
        test::LabWindow lab({1366, 768});
        lab.open("silence-sync");
        test::Student(lab.window()).rest();
        const auto& topology = *lab.page().topology();
        QVERIFY(topology.width() >= lab.window().width() - lab.page().guide()->width() - 1);
        m_size = topology.size();
        m_topMargin = topology.topMargin();
    }

    void drawingFillsWidthAndHasLongLinks_data()
    {
        QTest::addColumn<QString>("name");
        for (const auto& name : QDir(test::LabWindow::labs()).entryList(QDir::Dirs | QDir::NoDotAndDotDot))
            QTest::newRow(qPrintable(name)) << name;
    }
    void drawingFillsWidthAndHasLongLinks()
    {
        QFETCH(const QString, name);
        TopologyView view;
        view.resize(m_size);
        view.setTopMargin(m_topMargin);
        StateHistory history;
        QStringList problems;
        int step = -1;
        test::playLab(name, [&](const lab::Snapshot& snapshot, const std::vector<Event>& events) {
            history.add(events);
            const int finished = std::exchange(step, snapshot.guide.currentStep);
            if (finished < 0 || finished == step)
                return;
            view.showSnapshot(
                std::make_shared<const lab::Snapshot>(snapshot), history.forStep(snapshot, snapshot.guide, finished));
            problems << findProblems(view);
        });
        QVERIFY(view.snapshot());
        test::saveScreenshot(view, "space-" + name);
        problems.removeDuplicates();
        QVERIFY2(problems.isEmpty(), qPrintable(problems.join("; ")));
    }

private:
    static QStringList findProblems(TopologyView& view)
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
        test::TextRecordingDevice recorder(view);
        QPainter painter(&recorder);
        view.paintEntireScene(painter);
        for (const auto& painted : recorder.texts())
            if (painted.text.contains(u'…') || painted.bounds.width() > painted.clipRect.width() + 2)
                problems << "cut: " + painted.text;
        return problems;
    }

    QSize m_size;
    int m_topMargin = 0;
};

HALAB_TEST(PictureSpaceTest, "picture_space")
#include "picture_space_test.moc"
