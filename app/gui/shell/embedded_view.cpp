#include "gui/shell/embedded_view.h"

#include "gui/kit/platform/frame.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/elided_label.h"
#include "gui/kit/widgets/small_pieces.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/session/lab_controller.h"
#include "gui/shell/cluster_tools.h"
#include "gui/shell/home_page.h"
#include "gui/shell/lab_page.h"
#include "gui/shell/window_pages.h"
#include "gui/workspace/panes/lab_panes.h"
#include "gui/workspace/panes/rewind.h"
#include "gui/workspace/panes/run_head.h"
#include "gui/workspace/recordings/recording_page.h"

#include <QShortcut>
#include <QVBoxLayout>

namespace halab::app {

EmbeddedView::EmbeddedView(LabController& controller, WindowPages& pages, QWidget* parent)
    : QWidget(parent)
    , m_controller(controller)
    , m_pages(pages)
    , m_lack(makeLack())
    , m_bar(new RunHead(this))
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addWidget(&pages, 1);
    column->addWidget(m_lack, 1);
    column->addWidget(makeHairline(this));
    column->addWidget(m_bar);
    fillBar();
    connect(&pages, &QStackedWidget::currentChanged, this, &EmbeddedView::showPage);
    connect(pages.lab(), &LabPage::kindChanged, this, &EmbeddedView::showPage);
    connect(&controller, &LabController::opened, this, &EmbeddedView::showPage);
    connect(&controller, &LabController::pauseChanged, this, &EmbeddedView::showPause);
    connect(pages.lab()->rewind(), &Rewind::moved, this, &EmbeddedView::showPause);
    connect(&Theme::instance(), &Theme::changed, this, &EmbeddedView::showPause);
    showPage();
}

QWidget* EmbeddedView::makeLack()
{
    auto* page = new QWidget(this);
    auto* text = new WrapLabel(page);
    text->setObjectName(QStringLiteral("embedLack"));
    text->setAlignment(Qt::AlignCenter);
    text->setText(tr("There is nothing to show here. The address needs an exercise, as in ?embed&lab=silence-sync, or "
                     "the part after the # of a link from HA Lab."));
    auto* column = new QVBoxLayout(page);
    column->setContentsMargins(24, 12, 24, 12);
    column->addWidget(text);
    return page;
}

void EmbeddedView::setWaiting(bool on) { m_lack->findChild<WrapLabel*>()->setVisible(!on); }

void EmbeddedView::fillBar()
{
    m_pause = makeIconButton(m_bar, "embedPause", tr("Pause or continue"), QStringLiteral("Ctrl+Space"));
    m_reset = m_bar->addButton("embedReset", Symbol::Reset, tr("Start over"), {});
    auto* open = new QToolButton(m_bar);
    open->setObjectName(QStringLiteral("embedOpen"));
    open->setText(tr("Open in HA Lab"));
    open->setToolTip(tr("Open the whole page in a new tab"));
    open->setFocusPolicy(Qt::StrongFocus);
    open->setProperty("kind", "link");
    m_bar->clock()->hide();
    m_bar->title()->setFont(Theme::font(1.0, QFont::DemiBold));
    auto* row = m_bar->row();
    m_bar->layout()->setContentsMargins(12, 2, 8, 2);
    row->setSpacing(4);
    row->addWidget(m_bar->title(), 1);
    for (auto* button : {m_pause, m_reset}) {
        button->setProperty("kind", "plain");
        row->addWidget(button);
    }
    row->addWidget(open);
    connect(m_pause, &QToolButton::clicked, this, [this] {
        if (auto* rewind = m_pages.lab()->rewind(); !rewind->isLive())
            return rewind->playhead().goLive();
        m_controller.setPaused(!m_controller.isPaused());
    });
    connect(new QShortcut(Qt::CTRL | Qt::Key_Space, m_pause), &QShortcut::activated, m_pause, &QToolButton::click);
    connect(m_reset, &QToolButton::clicked, m_pages.lab(), &LabPage::askToStartAgain);
    connect(open, &QToolButton::clicked, this, openWholePage);
}

void EmbeddedView::showPage()
{
    auto* page = m_pages.currentWidget();
    const bool isLacking = page == m_pages.home();
    m_pages.setVisible(!isLacking);
    m_lack->setVisible(isLacking);
    for (auto* button : {m_pause, m_reset})
        button->setVisible(m_pages.isInLab());
    m_pages.lab()->panes()->setHasGuide(!m_pages.lab()->cluster()->isCluster());
    if (auto* recording = qobject_cast<RecordingPage*>(page)) // Esc would lead to the start page
        disconnect(recording, &RecordingPage::backWanted, nullptr, nullptr);
    if (auto* head = page->findChild<RunHead*>(); head && page->findChild<LabPanes*>()) {
        head->hide();
        m_bar->title()->setText(head->title()->text());
    }
    showPause();
}

void EmbeddedView::showPause()
{
    const bool isLive = m_pages.lab()->rewind()->isLive();
    const auto symbol = m_controller.isPaused() ? Symbol::Play : Symbol::Pause;
    m_pause->setIcon(symbolIcon(isLive ? symbol : Symbol::Live, Theme::instance().colors().text));
    m_pause->setAccessibleName(isLive ? tr("Pause or continue") : tr("Back to live"));
}

} // namespace halab::app
