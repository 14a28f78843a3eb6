#include "gui/shell/incident_board_page.h"

#include "common/progress/incident_choice.h"
#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/learn/course/incident_board_view.h"
#include "gui/shell/incident_controls.h"

#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QPushButton>

namespace halab::app {

IncidentBoardPage::IncidentBoardPage(QWidget* parent)
    : QWidget(parent)
    , m_title(new QLabel(this))
    , m_board(new IncidentBoardView(this))
    , m_nextButton(m_board->addButton("boardNext", tr("Next incident")))
{
    auto* back = makeIconButton(this, "boardBack", tr("Back"), QStringLiteral("Esc"));
    auto* theme = makeIconButton(this, "boardTheme", tr("Light or dark"), QStringLiteral("Ctrl+T"));
    const auto applyTheme = [back, theme] {
        back->setIcon(symbolIcon(Symbol::Back, Theme::instance().colors().text));
        theme->setIcon(symbolIcon(Symbol::Theme, Theme::instance().colors().text));
    };
    applyTheme();
    m_title->setFont(Theme::font(1.15, QFont::DemiBold));
    m_nextButton->setProperty("kind", "primary");
    auto* bar = new QHBoxLayout;
    bar->setContentsMargins(14, 9, 14, 9);
    bar->setSpacing(12);
    bar->addWidget(back);
    bar->addWidget(m_title, 1);
    bar->addWidget(theme);
    auto* column = makeTightColumn(this);
    column->addLayout(bar);
    column->addWidget(makeHairline(this));
    column->addWidget(m_board, 1);
    connect(&Theme::instance(), &Theme::changed, this, applyTheme);
    connect(back, &QToolButton::clicked, this, &IncidentBoardPage::backRequested);
    connect(theme, &QToolButton::clicked, this, &IncidentBoardPage::themeToggleRequested);
    connect(m_nextButton, &QPushButton::clicked, this, [this] { Q_EMIT incidentRequested(m_lab.id, 0); });
    connect(m_board->addButton("boardNumber", tr("By its number…")), &QPushButton::clicked, this, [this] {
        askForIncidentNumber(this, [this](std::uint64_t number) { Q_EMIT incidentRequested(m_lab.id, number); });
    });
    connect(m_board, &IncidentBoardView::tileChosen, this, [this](std::size_t caseIndex) {
        Q_EMIT incidentRequested(m_lab.id, drawIncidentNumber(m_lab.folder.toStdString(), m_lab.id, caseIndex));
    });
}

void IncidentBoardPage::showLab(const LabInfo& lab)
{
    m_lab = lab;
    m_title->setText(lab.title);
    m_board->showBoard(loadIncidentBoard(lab.folder.toStdString(), lab.id));
}

void IncidentBoardPage::focusFirst() { m_nextButton->setFocus(Qt::OtherFocusReason); }

void IncidentBoardPage::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Escape)
        Q_EMIT backRequested();
    else
        QWidget::keyPressEvent(event);
}

} // namespace halab::app
