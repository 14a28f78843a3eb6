#include "gui/learn/guide/step_details.h"

#include "base/i18n.h"
#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/text/markup.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/learn/guide/check_row.h"

#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>

namespace halab::app {

StepDetails::StepDetails(QWidget* parent)
    : QWidget(parent)
    , m_expandButton(new QToolButton(this))
    , m_content(new QWidget(this))
    , m_instruction(new WrapLabel(m_content))
{
    m_expandButton->setObjectName(QStringLiteral("stepDetails"));
    m_expandButton->setProperty("kind", "plain");
    m_expandButton->setToolTip(tr("Show the instruction and the checks of this step"));
    m_expandButton->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_expandButton->setCheckable(true);
    m_expandButton->setFocusPolicy(Qt::StrongFocus);
    auto* column = new QVBoxLayout(this);
    auto* contentColumn = new QVBoxLayout(m_content);
    for (auto* layout : {column, contentColumn}) {
        layout->setContentsMargins(0, 0, 0, 0);
        layout->setSpacing(8);
    }
    column->addWidget(m_expandButton, 0, Qt::AlignLeft);
    column->addWidget(m_content);
    contentColumn->addWidget(m_instruction);
    connect(m_expandButton, &QToolButton::toggled, this, &StepDetails::updateContent);
    connect(&Theme::instance(), &Theme::changed, this, &StepDetails::updateContent);
    updateContent();
}

void StepDetails::show(const lab::StepView& step)
{
    const auto passed = std::ranges::count(step.checks, lab::ExerciseVerdict::Pass, &lab::CheckView::verdict);
    // Any answer passes the check of a prediction, so a count would suggest that the answers were right.
    m_expandButton->setText(step.kind.isPrediction
            ? tr("Instruction")
            : sanitizeLine(I18n::tr("%n check passed|%n checks passed", nullptr, int(passed))));
    m_step = step;
    if (m_expandButton->isChecked())
        updateContent();
}

void StepDetails::updateContent()
{
    const bool isOpen = m_expandButton->isChecked();
    m_expandButton->setIcon(symbolIcon(isOpen ? Symbol::Up : Symbol::Down, Theme::instance().colors().muted));
    m_content->setVisible(isOpen);
    if (!isOpen)
        return;
    showLabText(m_instruction, m_step.text);
    qsizetype index = 0;
    for (auto check : m_step.checks) {
        if (!check.questions.empty() || !check.round.empty())
            continue;
        if (index == m_rows.size()) {
            m_rows << new CheckRow(m_content);
            m_content->layout()->addWidget(m_rows.back());
        }
        check.running = false;
        m_rows[index++]->show(check);
    }
}

} // namespace halab::app
