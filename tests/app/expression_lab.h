#pragma once

// A lab whose first Prometheus shows its expression page.

#include "app/lab_window.h"
#include "gui/inspector/expression/completion_popup.h"
#include "gui/inspector/expression/expression_editor.h"
#include "gui/inspector/query/answer_table.h"
#include "gui/inspector/query/query_page.h"
#include "gui/inspector/query/range_chart.h"
#include "gui/workspace/panes/lab_panes.h"

#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QToolButton>

#include <memory>

namespace halab::test {

class ExpressionLab {
public:
    enum class World { Simulated, Loopback };

    explicit ExpressionLab(QSize size = {1440, 900}, World world = World::Simulated)
        : lab(size)
        , student(lab.window())
    {
        if (world == World::Loopback)
            lab.useLoopback();
        [this] {
            lab.open(QStringLiteral("lose-one-prometheus"));
            QVERIFY2(student.reaches(QStringLiteral("predict")), student.story());
            look(QStringLiteral("prometheus-1"));
        }();
    }

    /// For the next test, which shares the lab: nothing was asked, nothing chosen, in a window of this size.
    void begin(QSize size = {1440, 900})
    {
        student.comeBack();
        lab.window().resize(size);
        lab.page().panes()->showPage(QStringLiteral("node")); // in a small window it waits behind a tab
        for (const char* toggle : {"maximizePane", "expressionLabels"})
            release(toggle);
        for (const char* node : {"prometheus-2", "prometheus-1"}) {
            look(QString::fromLatin1(node));
            for (const char* view : {"chart", "table"}) {
                toView(QString::fromLatin1(view));
                write({});
                key(Qt::Key_Return);
            }
            release("expressionStacked");
            setField("expressionRange", "1m");
            setField("expressionEnd", "");
            setField("expressionStep", "");
        }
    }

    QLineEdit* setField(const char* name, const char* text)
    {
        auto* field = page().findChild<QLineEdit*>(QString::fromLatin1(name));
        field->setText(QString::fromLatin1(text));
        return field;
    }

    void look(const QString& node)
    {
        lab.page().select(node);
        lab.page().inspector()->tabs()->setCurrent(QStringLiteral("expression"));
        QVERIFY(student.waitFor([&] { return page().isVisible() && page().node() == node; }));
        editor().setFocus(Qt::TabFocusReason);
    }

    app::QueryPage& page() { return *lab.page().inspector()->queryPage(); }
    app::ExpressionEditor& editor() { return *page().editor(); }
    app::AnswerModel& table() { return *page().table()->answer(); }
    QString status() { return page().findChild<QLabel*>(QStringLiteral("expressionStatus"))->text(); }
    QString messageTitle()
    {
        auto* label = student.find<QLabel>(QStringLiteral("expressionMessageTitle"), &page());
        return label ? label->text() : QString();
    }
    QString message()
    {
        auto* label = student.find<QLabel>(QStringLiteral("expressionMessage"), &page());
        return label ? label->text() : QString();
    }

    /// Key by key, instead of what stood there.
    void write(const QString& text)
    {
        editor().setFocus(Qt::TabFocusReason);
        QTest::keyClick(&editor(), Qt::Key_A, Qt::ControlModifier);
        QTest::keyClick(&editor(), Qt::Key_Delete);
        QTest::keyClicks(&editor(), text);
    }

    void key(Qt::Key key, Qt::KeyboardModifiers modifiers = {}) { QTest::keyClick(&editor(), key, modifiers); }

    /// Writes, and presses Enter; what is offered is closed first.
    void evaluate(const QString& text)
    {
        write(text);
        if (editor().isPopupVisible())
            key(Qt::Key_Escape);
        key(Qt::Key_Return);
    }

    bool answered()
    {
        return student.waitFor([&] { return !page().isRunning(); });
    }

    void toView(const QString& id)
    {
        auto* tabs = page().findChild<app::TabStrip*>(QStringLiteral("expressionTabs"));
        student.click(tabs->button(id));
    }

    /// Until each series of the metric has so many samples: they come with the scrapes.
    bool hasSamples(const QString& metric, int count)
    {
        write(QStringLiteral("min(count_over_time(%1[5m])) >= %2").arg(metric).arg(count));
        if (editor().isPopupVisible())
            key(Qt::Key_Escape);
        return student.hurryUntil([&] {
            key(Qt::Key_Return);
            return answered() && table().rowCount() == 1;
        });
    }

    LabWindow lab;
    Student student;

private:
    void release(const char* toggle)
    {
        lab.window().findChild<QToolButton*>(QString::fromLatin1(toggle))->setChecked(false);
    }
};

/// A test class's one lab, for the tests that leave its nodes as they are: a lab takes seconds to start.
class SharedExpressionLab {
public:
    explicit SharedExpressionLab(ExpressionLab::World world = ExpressionLab::World::Simulated)
        : m_world(world)
    {
    }

    ExpressionLab& begin(QSize size = {1440, 900})
    {
        if (!m_lab)
            m_lab = std::make_unique<ExpressionLab>(size, m_world);
        m_lab->begin(size);
        return *m_lab;
    }
    void end() { m_lab.reset(); }

private:
    ExpressionLab::World m_world;
    std::unique_ptr<ExpressionLab> m_lab;
};

} // namespace halab::test
