#include "gui/shell/embedded_view.h"

#include "gui/kit/platform/frame.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/elided_label.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/session/lab_controller.h"
#include "gui/shell/clusters/cluster_tools.h"
#include "gui/shell/home_page.h"
#include "gui/shell/lab_page.h"
#include "gui/shell/window_pages.h"
#include "gui/workspace/panes/lab_panes.h"
#include "gui/workspace/panes/rewind_controller.h"
#include "gui/workspace/panes/run_header_bar.h"
#include "gui/workspace/recordings/recording_page.h"

#include <QShortcut>
#include <QVBoxLayout>

namespace halab::app {

EmbeddedView::EmbeddedView(LabController& controller, WindowPages& pages, QWidget* parent)
    : QWidget(parent)
    , m_controller(controller)
    , m_pages(pages)
    , m_placeholder(makePlaceholder())
    , m_controlBar(new RunHeaderBar(this))
{
    auto* column = makeTightColumn(this);
    column->addWidget(&pages, 1);
    column->addWidget(m_placeholder, 1);
    column->addWidget(makeHairline(this));
    column->addWidget(m_controlBar);
    buildControlBar();
    connect(&pages, &QStackedWidget::currentChanged, this, &EmbeddedView::updateForCurrentPage);
    connect(pages.lab(), &LabPage::modeChanged, this, &EmbeddedView::updateForCurrentPage);
    connect(&controller, &LabController::opened, this, &EmbeddedView::updateForCurrentPage);
    connect(&controller, &LabController::pauseChanged, this, &EmbeddedView::updatePauseButton);
    connect(pages.lab()->rewind(), &RewindController::moved, this, &EmbeddedView::updatePauseButton);
    connect(&Theme::instance(), &Theme::changed, this, &EmbeddedView::updatePauseButton);
    updateForCurrentPage();
}

QWidget* EmbeddedView::makePlaceholder()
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

void EmbeddedView::setLoading(bool on) { m_placeholder->findChild<WrapLabel*>()->setVisible(!on); }

void EmbeddedView::buildControlBar()
{
    m_pauseButton = makeIconButton(m_controlBar, "embedPause", tr("Pause or continue"), QStringLiteral("Ctrl+Space"));
    m_resetButton = m_controlBar->addButton("embedReset", Symbol::Reset, tr("Start over"), {});
    auto* open =
        makeLabelledButton(m_controlBar, "embedOpen", tr("Open in HA Lab"), tr("Open the whole page in a new tab"));
    open->setProperty("kind", "link");
    m_controlBar->clock()->hide();
    m_controlBar->title()->setFont(Theme::font(1.0, QFont::DemiBold));
    auto* row = m_controlBar->row();
    m_controlBar->layout()->setContentsMargins(12, 2, 8, 2);
    row->setSpacing(4);
    row->addWidget(m_controlBar->title(), 1);
    for (auto* button : {m_pauseButton, m_resetButton}) {
        button->setProperty("kind", "plain");
        row->addWidget(button);
    }
    row->addWidget(open);
    connect(m_pauseButton, &QToolButton::clicked, this, [this] {
        if (auto* rewind = m_pages.lab()->rewind(); !rewind->isLive())
            return rewind->playhead().goLive();
        m_controller.setPaused(!m_controller.isPaused());
    });
    connect(new QShortcut(Qt::CTRL | Qt::Key_Space, m_pauseButton), &QShortcut::activated, m_pauseButton,
        &QToolButton::click);
    connect(m_resetButton, &QToolButton::clicked, m_pages.lab(), &LabPage::confirmRestart);
    connect(open, &QToolButton::clicked, this, openFullPage);
}

void EmbeddedView::updateForCurrentPage()
{
    auto* page = m_pages.currentWidget();
    const bool hasNothingToShow = page == m_pages.home();
    m_pages.setVisible(!hasNothingToShow);
    m_placeholder->setVisible(hasNothingToShow);
    for (auto* button : {m_pauseButton, m_resetButton})
        button->setVisible(m_pages.isInLab());
    m_pages.lab()->panes()->setHasGuide(!m_pages.lab()->cluster()->isCluster());
    if (auto* recording = qobject_cast<RecordingPage*>(page)) // Esc would lead to the start page
        disconnect(recording, &RecordingPage::backRequested, nullptr, nullptr);
    if (auto* head = page->findChild<RunHeaderBar*>(); head && page->findChild<LabPanes*>()) {
        head->hide();
        m_controlBar->title()->setText(head->title()->text());
    }
    updatePauseButton();
}

void EmbeddedView::updatePauseButton()
{
    const bool isLive = m_pages.lab()->rewind()->isLive();
    const auto symbol = m_controller.isPaused() ? Symbol::Play : Symbol::Pause;
    m_pauseButton->setIcon(symbolIcon(isLive ? symbol : Symbol::Live, Theme::instance().colors().text));
    m_pauseButton->setAccessibleName(isLive ? tr("Pause or continue") : tr("Back to live"));
}

} // namespace halab::app
