#pragma once

// The controls that a step names must be in sight, nothing may overlap, and no text that the student has to type may be
// cut.

#include "app/interface/clipped.h"
#include "app/lab_window.h"
#include "app/painted_texts.h"
#include "cluster/nodes/faults.h"
#include "gui/inspector/configuration/configuration_page.h"
#include "gui/workspace/panes/bottom_pane.h"
#include "gui/workspace/panes/caption_strip.h"

namespace halab::test {

using app::CaptionStrip, app::TopologyView;

/// Checks one step of the open lab at one window size.
class StageInspector {
public:
    StageInspector(LabWindow& lab, const lab::Step& step, const lab::StepView& view)
        : m_lab(lab)
        , m_student(lab.window())
        , m_step(step)
        , m_view(view)
    {
    }

    QStringList findProblems()
    {
        m_student.rest();
        checkPicture();
        checkGuide();
        checkNodeActions();
        checkPage();
        return m_problems;
    }

private:
    static bool isInSight(const QWidget* widget)
    {
        return widget && widget->isVisible() && widget->visibleRegion().boundingRect() == widget->rect();
    }
    TopologyView& topology() const { return *m_lab.page().topology(); }
    bool names(const QString& control) const
    {
        return !control.isEmpty() && QString::fromStdString(m_view.text).contains('*' + control + '*');
    }

    void checkPicture()
    {
        m_problems << findClippedWidgets(m_lab.window());
        const auto& view = topology();
        std::vector<QRectF> boxes;
        for (const auto& node : view.plan().nodes) {
            const auto card = view.cardRect(QString::fromStdString(node.name));
            const auto overlaps = [&](const QRectF& other) { return other.intersects(card); };
            if (!QRectF(view.rect()).contains(card) || std::ranges::any_of(boxes, overlaps))
                m_problems << QString("the card of %1 is out of view or overlaps").arg(node.name.c_str());
            boxes.push_back(card);
        }
        const auto* strip = m_lab.page().findChild<CaptionStrip*>();
        if (strip->mapToGlobal(strip->rect().bottomLeft()).y() >= view.mapToGlobal(QPoint()).y())
            m_problems << "the caption covers the picture";
    }

    void checkGuide()
    {
        auto* guide = m_lab.page().guide();
        for (const auto* button : guide->findChildren<QPushButton*>("play"))
            if (button->isVisible() && !isInSight(button))
                m_problems << "out of sight: " + button->accessibleName();
        TextRecordingDevice recorder(*guide);
        guide->render(&recorder);
        for (const auto& painted : recorder.texts())
            if (painted.bounds.right() > std::min<qreal>(painted.clipRect.right() + 2, guide->width()))
                m_problems << "cut: " + painted.text;
    }

    /// Clicks each node that the solution stops, starts or restarts.
    void checkNodeActions()
    {
        static const QStringList cardActions{"stop", "start", "kill", "pause", "resume", "restart"};
        for (const auto& action : m_step.solve) {
            const auto node = QString::fromStdString(action.command.node);
            if (!cardActions.contains(action.command.fault.c_str()) || topology().cardRect(node).isEmpty())
                continue;
            const auto label = QString::fromStdString(std::string(lab::faultNamed(action.command.fault)->label));
            m_student.clickNode(node);
            m_student.rest();
            const auto* actions = m_student.find("nodeActions");
            const auto* button = m_student.find<QPushButton>("verb:" + label);
            const bool isEditing = m_lab.page().inspector()->configurationPage()->isVisible();
            if (!isInSight(actions) || (button && names(label) && !isEditing && button->text() != label))
                m_problems << QString("%1 is not at the card of %2").arg(label, node);
            else if (!isEditing &&
                !topology().cardRect(node).contains(
                    QRect(topology().mapFromGlobal(actions->mapToGlobal(QPoint())), actions->size())))
                m_problems << QString("the actions are outside the card of %1").arg(node);
            closeNode();
        }
    }

    /// Clicks the first node that has the step's page.
    void checkPage()
    {
        const auto page = QString::fromStdString(m_view.stage.page);
        auto* inspector = m_lab.page().inspector();
        for (const auto& node : page.isEmpty() ? std::vector<lab::NodeView>() : std::vector(topology().plan().nodes)) {
            if (!m_view.stage.appliesTo(node.kind))
                continue;
            m_student.clickNode(QString::fromStdString(node.name));
            m_student.rest();
            const bool hasPage = inspector->tabs()->button(page) != nullptr;
            if (hasPage)
                checkOpenPage(page);
            closeNode();
            if (hasPage)
                return;
        }
        if (!page.isEmpty())
            m_problems << "no node has the page " + page;
    }

    void checkOpenPage(const QString& page)
    {
        auto* inspector = m_lab.page().inspector();
        if (inspector->tabs()->current() != page || !isInSight(inspector->tabs()->button(page)))
            m_problems << "a click does not open the page " + page;
        for (const auto* button : m_lab.page().bottomPane()->findChildren<QAbstractButton*>())
            if (button->isVisible() && names(button->text()) && !isInSight(button))
                m_problems << "out of sight: " + button->text();
    }

    void closeNode()
    {
        if (auto* close = m_student.find("inspectorClose"))
            m_student.click(close);
        m_student.rest();
    }

    LabWindow& m_lab;
    Student m_student;
    const lab::Step& m_step;
    const lab::StepView& m_view;
    QStringList m_problems;
};

} // namespace halab::test
