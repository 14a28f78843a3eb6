#include "gui/learn/guide/evidence_picker.h"

#include "common/incident_texts.h"
#include "common/line_filter.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/flow_layout.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"

#include <QLineEdit>
#include <QListWidget>
#include <QPushButton>
#include <QVBoxLayout>

#include <utility>

namespace halab::app {

EvidencePicker::EvidencePicker(lab::EvidenceLines lines, QWidget* parent)
    : QFrame(parent)
    , m_lines(std::move(lines))
    , m_filter(new QLineEdit(this))
    , m_list(new QListWidget(this))
    , m_selection(makePlainLabel({}, "", this))
    , m_chooseButton(new QPushButton(tr("This line shows the cause"), this))
{
    constexpr int gap = 8;
    setObjectName(QStringLiteral("evidencePicker"));
    m_filter->setAccessibleName(tr("Words of the line"));
    m_filter->setPlaceholderText(tr("Words of the line, such as: alertmanager-1 log error"));
    m_list->setAccessibleName(tr("Matching lines"));
    m_list->setFont(Theme::mono(0.95));
    m_list->setUniformItemSizes(true);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_chooseButton->setObjectName(QStringLiteral("chooseEvidence"));
    m_chooseButton->setProperty("kind", "primary");
    auto* close = new QPushButton(tr("Back to the servers"), this);
    auto* buttons = new QWidget(this);
    auto* row = new FlowLayout(buttons, gap, gap);
    row->addWidget(m_chooseButton);
    row->addWidget(close);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(2 * gap, 2 * gap, 2 * gap, 2 * gap);
    column->setSpacing(gap);
    column->addWidget(makePlainLabel(sanitizeLine(evidenceSourcesText()), "muted", this));
    column->addWidget(m_filter);
    column->addWidget(m_list, 1);
    column->addWidget(m_selection);
    column->addWidget(buttons);
    setFocusProxy(m_filter);
    connect(m_filter, &QLineEdit::textChanged, this, &EvidencePicker::showMatches);
    connect(m_list, &QListWidget::itemSelectionChanged, this, &EvidencePicker::showSelection);
    connect(close, &QPushButton::clicked, this, &EvidencePicker::closeRequested);
    connect(m_chooseButton, &QPushButton::clicked, this,
        [this] { Q_EMIT lineChosen(m_list->selectedItems().front()->text()); });
    showMatches();
}

void EvidencePicker::showMatches()
{
    QStringList matches;
    for (const auto& line : *m_lines)
        if (const auto text = sanitizeLine(line); matchesLineFilter(text, m_filter->text()))
            matches << text;
    m_list->clear();
    m_list->addItems(matches);
    showSelection();
}

void EvidencePicker::showSelection()
{
    const auto selected = m_list->selectedItems();
    m_chooseButton->setEnabled(!selected.isEmpty());
    m_selection->setText(!selected.isEmpty() ? addCodeBreakHints(selected.front()->text())
            : m_list->count() == 0           ? tr("No line matches the filter.")
                                             : tr("Select a line."));
}

} // namespace halab::app
