// Builds the widgets and layout of FirePanel.

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/combo_box.h"
#include "gui/kit/widgets/elided_label.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/small_pieces.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/operate/cluster/fire_panel.h"
#include "gui/session/lab_controller.h"

#include <QGridLayout>
#include <QHBoxLayout>
#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QShortcut>
#include <QVBoxLayout>

namespace halab::app {

FirePanel::FirePanel(LabController& controller, QWidget* parent)
    : QFrame(parent)
    , m_controller(controller)
{
    setObjectName(QStringLiteral("inspectorPanel")); // replaces the inspector and shares its style
    auto* outer = new QVBoxLayout(this);
    outer->setContentsMargins(0, 0, 0, 0);
    outer->setSpacing(0);
    makeHead(outer);
    connect(&controller, &LabController::eventsArrived, this,
        [this](const lab::EventBatch& events) { m_sent.take(*events); });
    auto* scroll = new QScrollArea(this);
    scroll->setWidgetResizable(true);
    scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    scroll->setFocusPolicy(Qt::NoFocus);
    auto* content = new QWidget;
    auto* column = new QVBoxLayout(content);
    column->setContentsMargins(16, 4, 16, 16);
    column->setSpacing(5);
    makeForm(column);
    makeForecast(column);
    column->addSpacing(8);
    column->addWidget(makeHairline(content));
    m_firedTitle = new QLabel(tr("Fired by you"), content);
    m_firedTitle->setProperty("role", "section");
    column->addSpacing(6);
    column->addWidget(m_firedTitle);
    m_firedColumn = new QVBoxLayout;
    m_firedColumn->setSpacing(8);
    column->addLayout(m_firedColumn);
    column->addStretch(1);
    scroll->setWidget(content);
    outer->addWidget(scroll, 1);

    constexpr int foreseeAfterMs = 250;
    m_foresee.setSingleShot(true);
    m_foresee.setInterval(foreseeAfterMs);
    connect(&m_foresee, &QTimer::timeout, this, &FirePanel::foresee);
    for (const auto key : {Qt::Key_Return, Qt::Key_Enter})
        connect(new QShortcut(QKeySequence(Qt::CTRL | key), this, nullptr, nullptr, Qt::WidgetWithChildrenShortcut),
            &QShortcut::activated, this, &FirePanel::fire);
    connect(&Theme::instance(), &Theme::changed, this, &FirePanel::applyTheme);
    applyTheme();
    clear();
}

void FirePanel::makeHead(QVBoxLayout* column)
{
    auto* row = new QHBoxLayout;
    row->setContentsMargins(16, 14, 14, 8);
    row->setSpacing(12);
    m_icon = new QLabel(this);
    auto* texts = new QVBoxLayout;
    texts->setSpacing(0);
    m_title = new QLabel(tr("Fire an alert"), this);
    auto* about = new ElidedLabel(this);
    about->setText(tr("as Prometheus would send it"));
    about->setProperty("role", "muted");
    texts->addWidget(m_title);
    texts->addWidget(about);
    m_close = makeIconButton(this, "closeFire", tr("Close"), QStringLiteral("Esc"));
    row->addWidget(m_icon);
    row->addLayout(texts, 1);
    row->addWidget(m_close, 0, Qt::AlignTop);
    connect(m_close, &QToolButton::clicked, this, &FirePanel::closeWanted);
    column->addLayout(row);
}

void FirePanel::makeForm(QVBoxLayout* column)
{
    const auto name = [&](const QString& text, QWidget* field) {
        auto* label = new QLabel(text, this);
        label->setBuddy(field);
        field->setAccessibleName(QString(text).remove(u'&'));
        column->addWidget(label);
        column->addWidget(field);
        column->addSpacing(6);
    };
    m_like = new ComboBox(this);
    m_like->setObjectName(QStringLiteral("like"));
    m_like->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed); // rule names can be long
    m_like->setMinimumWidth(80);
    m_like->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    name(tr("&Based on"), m_like);
    m_labels = new QPlainTextEdit(this);
    m_labels->setObjectName(QStringLiteral("alertLabels"));
    m_labels->setProperty("kind", "field");
    m_labels->setTabChangesFocus(true);
    m_labels->setFont(Theme::mono());
    m_labels->setToolTip(tr("Write one label per line, as name=\"value\". Or paste the JSON of a webhook notification, "
                            "of an API response, or of amtool."));
    name(tr("L&abels"), m_labels);
    m_told = new TabStrip(this, TabStrip::Look::Segments);
    m_told->setObjectName(QStringLiteral("toldTo"));
    m_told->setTabs({{QStringLiteral("all"), tr("Every Alertmanager")}, {QStringLiteral("some"), tr("Only some…")}});
    name(tr("Send to"), m_told);
    m_nodeBox = new QWidget(this);
    m_nodeColumn = new QVBoxLayout(m_nodeBox);
    m_nodeColumn->setContentsMargins(4, 0, 0, 0);
    m_nodeColumn->setSpacing(0);
    m_nodeBox->hide();
    column->addWidget(m_nodeBox);
    m_ends = new ComboBox(this);
    m_ends->setObjectName(QStringLiteral("ends"));
    m_ends->addItem(tr("when I resolve it"), 0);
    for (const auto& [text, seconds] : {std::pair{tr("after 10 seconds"), 10}, {tr("after 1 minute"), 60},
             {tr("after 5 minutes"), 300}, {tr("after 1 hour"), 3600}})
        m_ends->addItem(text, seconds);
    name(tr("&Ends"), m_ends);
    connect(m_like, &QComboBox::currentIndexChanged, this, &FirePanel::takeLike);
    connect(m_labels, &QPlainTextEdit::textChanged, &m_foresee, qOverload<>(&QTimer::start));
    connect(m_told, &TabStrip::currentChanged, this, [this](const QString& who) {
        m_nodeBox->setVisible(who == u"some");
        foresee();
    });
}

void FirePanel::makeForecast(QVBoxLayout* column)
{
    m_card = new QFrame(this);
    m_card->setObjectName(QStringLiteral("forecast"));
    m_card->setProperty("card", "soft");
    auto* grid = new QGridLayout(m_card);
    grid->setContentsMargins(14, 10, 14, 10);
    grid->setHorizontalSpacing(12);
    grid->setVerticalSpacing(5);
    grid->setColumnStretch(1, 1);
    auto* title = new QLabel(tr("What will happen"), m_card);
    title->setProperty("role", "title");
    grid->addWidget(title, 0, 0, 1, 2);
    const auto add = [&](const QString& name, WrapLabel*& value) {
        const int row = grid->rowCount();
        auto* label = new QLabel(name, m_card);
        label->setProperty("role", "muted");
        value = new WrapLabel(m_card);
        value->setAlignment(Qt::AlignRight | Qt::AlignTop);
        value->setTextInteractionFlags(Qt::TextSelectableByMouse);
        grid->addWidget(label, row, 0, Qt::AlignTop);
        grid->addWidget(value, row, 1);
    };
    add(tr("Group"), m_group);
    add(tr("Receiver"), m_receiver);
    add(tr("Muted"), m_muted);
    add(tr("First notification"), m_first);
    column->addWidget(m_card);
    m_said = new WrapLabel(this);
    m_said->setObjectName(QStringLiteral("fireSaid"));
    column->addWidget(m_said);
    auto* buttons = new QHBoxLayout;
    buttons->setSpacing(8);
    auto* close = new QPushButton(tr("Close"), this);
    m_fire = new QPushButton(tr("Fire alert"), this);
    m_fire->setObjectName(QStringLiteral("fire"));
    m_fire->setProperty("kind", "primary");
    m_fire->setToolTip(tr("Ctrl+Enter"));
    buttons->addStretch(1);
    buttons->addWidget(close);
    buttons->addWidget(m_fire);
    column->addSpacing(4);
    column->addLayout(buttons);
    connect(close, &QPushButton::clicked, this, &FirePanel::closeWanted);
    connect(m_fire, &QPushButton::clicked, this, &FirePanel::fire);
}

void FirePanel::addFired(const lab::FiredAlert& alert)
{
    auto* card = new QFrame(this);
    card->setProperty("card", "true");
    auto* row = new QHBoxLayout(card);
    row->setContentsMargins(12, 8, 10, 8);
    auto* texts = new QVBoxLayout;
    texts->setSpacing(1);
    auto* title = new WrapLabel(card);
    title->setText(alertName(alert.labels));
    title->setProperty("role", "title");
    auto* about = new ElidedLabel(card);
    about->setText(otherLabels(alert.labels));
    about->setProperty("role", "muted");
    about->setVisible(!about->text().isEmpty());
    auto* since = new WrapLabel(card);
    since->setObjectName(QStringLiteral("firedSince"));
    since->setProperty("role", "muted");
    texts->addWidget(title);
    texts->addWidget(about);
    texts->addWidget(since);
    auto* resolve = new QPushButton(tr("Resolve"), card);
    resolve->setObjectName(QStringLiteral("resolve"));
    resolve->setAccessibleName(tr("Resolve %1").arg(title->text()));
    resolve->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    row->addLayout(texts, 1);
    row->addWidget(resolve);
    connect(resolve, &QPushButton::clicked, this, [this, resolve, id = alert.id] {
        resolve->setEnabled(false);
        m_controller.resolve(id);
        m_labels->setFocus(Qt::OtherFocusReason); // this card is about to be removed
    });
    m_firedColumn->addWidget(card);
    m_fired << card;
    m_since << since;
}

void FirePanel::applyTheme()
{
    constexpr double iconSide = 2.2, titleScale = 1.15; // in multiples of the font size
    constexpr int labelLines = 3, labelMargin = 4;
    m_labels->setFont(Theme::mono());
    // Set the height in a style sheet, because the theme's minimum field height overrides the QWidget setters.
    const int height = labelLines * QFontMetrics(Theme::mono()).lineSpacing() + labelMargin;
    m_labels->setStyleSheet(QStringLiteral("min-height: %1px; max-height: %1px;").arg(height));
    const auto& colors = Theme::instance().colors();
    m_title->setFont(Theme::font(titleScale, QFont::DemiBold));
    m_icon->setPixmap(glyphIcon(Glyph::AlertFiring, 13).pixmap(qRound(iconSide * Theme::letter())));
    m_close->setIcon(symbolIcon(Symbol::Cross, colors.text));
}

} // namespace halab::app
