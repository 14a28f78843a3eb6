// For an author who wants to see a lab as students do: HALAB_PICTURES="rolling-upgrade ghost" has these solved in the
// window, step by step, with pictures of each step and of the debrief in three sizes and themes. HALAB_PICTURES=all
// takes each exercise, but only its first view, its main moment and its end. HALAB_DETAILS=1 is for the view with all
// details. Cut texts of the guide are named. All exercises take longer than QtTest allows: set
// QTEST_FUNCTION_TIMEOUT=900000. Without HALAB_PICTURES it takes the first exercise in that way.

#include "app/lab_window.h"
#include "app/painted_texts.h"
#include "support/registry.h"

#include <QPushButton>

#include <algorithm>

using namespace halab;
using namespace halab::app;
using test::LabWindow;
using test::Student;

class LabPicturesTest : public QObject {
    Q_OBJECT

    static void pictures(LabWindow& lab, const QString& name)
    {
        for (const QSize size : {QSize(1440, 900), QSize(1366, 768), QSize(1024, 640)}) {
            lab.window().resize(size);
            lab.pictures(name + QStringLiteral("-%1").arg(size.width()));
            for (const auto& line : test::badlyPainted(*lab.page().guide()))
                qWarning().noquote() << name << size.width() << line;
        }
        lab.window().resize(1440, 900);
    }

    /// The step that is worth most.
    static QString mainStep(const lab::GuideView& guide)
    {
        const auto most = std::ranges::max_element(guide.steps, {}, &lab::StepView::points);
        return most == guide.steps.end() ? QString() : QString::fromStdString(most->id);
    }

private Q_SLOTS:
    void initTestCase() { LabWindow::useOwnSettings(); }

    void stepByStep_data()
    {
        QTest::addColumn<bool>("isEach");
        auto names = qEnvironmentVariable("HALAB_PICTURES").split(u' ', Qt::SkipEmptyParts);
        const bool isEach = names.isEmpty() || names.front() == u"all";
        if (names.isEmpty())
            names << QStringLiteral("silence-sync");
        else if (isEach)
            names = QDir(LabWindow::labs()).entryList(QDir::Dirs | QDir::NoDotAndDotDot);
        for (const auto& name : std::as_const(names))
            QTest::newRow(qPrintable(name)) << isEach;
    }

    void stepByStep()
    {
        QFETCH(bool, isEach);
        const auto name = QString::fromLatin1(QTest::currentDataTag());
        QSettings().clear();
        QSettings().setValue(QStringLiteral("details"), qEnvironmentVariableIsSet("HALAB_DETAILS"));
        LabWindow lab;
        lab.open(name);
        Student student(lab.window());
        const auto first = student.step(), main = mainStep(student.snapshot()->guide);
        for (auto step = first; step != u"finished"; step = student.step()) {
            if (!isEach || step == first)
                pictures(lab, name + u'-' + step);
            QVERIFY2(student.getsStepSolved(), student.story());
            if (auto* next = student.find<QPushButton>(QStringLiteral("nextStep"))) {
                if (!isEach || step == main)
                    pictures(lab, name + u'-' + step + QStringLiteral("-done"));
                student.click(next);
            }
        }
        while (auto* next = student.find<QPushButton>(QStringLiteral("nextStep")))
            student.click(next);
        pictures(lab, name + QStringLiteral("-finished"));
    }
};

HALAB_TEST(LabPicturesTest, "lab_pictures")
#include "lab_pictures_test.moc"
