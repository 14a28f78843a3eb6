// Builds the widgets and layout of FirePanel.

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/controls/combo_box.h"
#include "gui/kit/widgets/responsive_layout.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/text/elided_label.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/operate/cluster/fire_panel.h"
#include "gui/session/lab_controller.h"

#include <QFormLayout>
#include <QGridLayout>
#include <QHBoxLayout>
#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QShortcut>
#include <QVBoxLayout>

namespace halab::app {

FirePanel::FirePanel(LabController& controller, const tracking::NotificationHistory& notifications, QWidget* parent)
    : QFrame(parent)
    , m_controller(controller)
    , m_notifications(notifications)
{
    setObjectName(QStringLiteral("inspectorPanel")); // shares the style of the inspector
    auto* outer = makeTightColumn(this);
    auto* scroll = makeVerticalScrollArea(this);
    auto* content = new QWidget;
    constexpr int wideFromEm = 52;
    auto* sections = new ResponsiveLayout(content, wideFromEm);
    sections->setContentsMargins(16, 6, 16, 8);
    sections->setSpacing(16);
    makeForm(sections->addSection(4, 0));
    makeForecast(sections->addSection(4, 0));
    auto* column = sections->addSection(3, 1);
    m_firedTitle = makeLineLabel(tr("Fired by you"), "section", content);
    column->addWidget(m_firedTitle);
    m_firedColumn = new QVBoxLayout;
    m_firedColumn->setSpacing(8);
    column->addLayout(m_firedColumn);
    column->addStretch(1);
    scroll->setWidget(content);
    outer->addWidget(scroll, 1);

    constexpr int forecastDelayMs = 250;
    m_forecastTimer.setSingleShot(true);
    m_forecastTimer.setInterval(forecastDelayMs);
    connect(&m_forecastTimer, &QTimer::timeout, this, &FirePanel::updateForecast);
    for (const auto key : {Qt::Key_Return, Qt::Key_Enter})
        new QShortcut(QKeySequence(Qt::CTRL | key), this, this, &FirePanel::fire, Qt::WidgetWithChildrenShortcut);
    connect(&Theme::instance(), &Theme::changed, this, &FirePanel::applyTheme);
    applyTheme();
    clear();
}

void FirePanel::makeForm(QVBoxLayout* column)
{
    auto* form = new QFormLayout;
    form->setRowWrapPolicy(QFormLayout::WrapLongRows);
    form->setFieldGrowthPolicy(QFormLayout::AllNonFixedFieldsGrow);
    column->addLayout(form);
    column->addStretch();
    const auto addField = [&](const QString& text, QWidget* field) {
        auto* label = new QLabel(text, this);
        label->setBuddy(field);
        field->setAccessibleName(QString(text).remove(u'&'));
        form->addRow(label, field);
    };
    m_presetBox = new ComboBox(this);
    m_presetBox->setObjectName(QStringLiteral("like"));
    m_presetBox->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed); // rule names can be long
    m_presetBox->setMinimumWidth(80);
    m_presetBox->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    addField(tr("&Based on"), m_presetBox);
    m_labelsEdit = new QPlainTextEdit(this);
    m_labelsEdit->setObjectName(QStringLiteral("alertLabels"));
    m_labelsEdit->setProperty("kind", "field");
    m_labelsEdit->setTabChangesFocus(true);
    m_labelsEdit->setFont(Theme::mono());
    m_labelsEdit->setToolTip(
        tr("Write one label per line, as name=\"value\". Or paste the JSON of a webhook notification, "
           "of an API response, or of amtool."));
    addField(tr("L&abels"), m_labelsEdit);
    m_sendToTabs = new TabStrip(this, TabStrip::Look::Segments);
    m_sendToTabs->setObjectName(QStringLiteral("toldTo"));
    m_sendToTabs->setTabs({{QStringLiteral("all"), tr("Prometheus")}, {QStringLiteral("some"), tr("Alertmanagers…")}});
    addField(tr("Fire at"), m_sendToTabs);
    m_nodeBox = new QWidget(this);
    m_nodeColumn = new QVBoxLayout(m_nodeBox);
    m_nodeColumn->setContentsMargins(4, 0, 0, 0);
    m_nodeColumn->setSpacing(0);
    m_nodeBox->hide();
    form->addRow(m_nodeBox);
    m_durationBox = new ComboBox(this);
    m_durationBox->setObjectName(QStringLiteral("ends"));
    m_durationBox->addItem(tr("when I resolve it"), 0);
    for (const auto& [text, seconds] : {std::pair{tr("after 10 seconds"), 10}, {tr("after 1 minute"), 60},
             {tr("after 5 minutes"), 300}, {tr("after 1 hour"), 3600}})
        m_durationBox->addItem(text, seconds);
    addField(tr("&Ends"), m_durationBox);
    connect(m_presetBox, &QComboBox::currentIndexChanged, this, &FirePanel::applyPreset);
    connect(m_labelsEdit, &QPlainTextEdit::textChanged, &m_forecastTimer, qOverload<>(&QTimer::start));
    connect(m_sendToTabs, &TabStrip::currentChanged, this, [this](const QString& tab) {
        m_nodeBox->setVisible(tab == u"some");
        updateForecast();
    });
}

void FirePanel::makeForecast(QVBoxLayout* column)
{
    m_forecastCard = new QFrame(this);
    m_forecastCard->setObjectName(QStringLiteral("forecast"));
    m_forecastCard->setProperty("card", "soft");
    auto* grid = new QGridLayout(m_forecastCard);
    grid->setContentsMargins(14, 10, 14, 10);
    grid->setHorizontalSpacing(12);
    grid->setVerticalSpacing(5);
    grid->setColumnStretch(1, 1);
    auto* title = makeLineLabel(tr("What will happen"), "title", m_forecastCard);
    grid->addWidget(title, 0, 0, 1, 2);
    const auto add = [&](const QString& name, WrapLabel*& value) {
        const int row = grid->rowCount();
        auto* label = makeLineLabel(name, "muted", m_forecastCard);
        value = makeSelectableLabel({}, m_forecastCard);
        value->setAlignment(Qt::AlignRight | Qt::AlignTop);
        grid->addWidget(label, row, 0, Qt::AlignTop);
        grid->addWidget(value, row, 1);
    };
    add(tr("Group"), m_groupLabel);
    add(tr("Receiver"), m_receiverLabel);
    add(tr("Muted"), m_mutedLabel);
    add(tr("First notification"), m_firstNotificationLabel);
    column->addWidget(m_forecastCard);
    m_statusLabel = new WrapLabel(this);
    m_statusLabel->setObjectName(QStringLiteral("fireSaid"));
    column->addWidget(m_statusLabel);
    auto* buttons = new QHBoxLayout;
    buttons->setSpacing(8);
    auto* close = makePushButton(this, "closeFire", tr("Close"));
    m_fireButton = makePushButton(this, "fire", tr("Fire alert"));
    m_fireButton->setProperty("kind", "primary");
    m_fireButton->setToolTip(tr("Ctrl+Enter"));
    buttons->addStretch(1);
    buttons->addWidget(close);
    buttons->addWidget(m_fireButton);
    column->addSpacing(4);
    column->addLayout(buttons);
    column->addStretch();
    connect(close, &QPushButton::clicked, this, &FirePanel::closeRequested);
    connect(m_fireButton, &QPushButton::clicked, this, &FirePanel::fire);
}

void FirePanel::addFiredCard(const lab::FiredAlert& alert)
{
    auto* card = makeCardBox(this);
    auto* row = new QHBoxLayout(card);
    row->setContentsMargins(12, 8, 10, 8);
    auto* texts = new QVBoxLayout;
    texts->setSpacing(1);
    auto* title = makePlainLabel(alertName(alert.labels), "title", card);
    auto* subtitle = new ElidedLabel(card);
    subtitle->setText(labelsTextWithoutName(alert.labels));
    subtitle->setProperty("role", "muted");
    subtitle->setVisible(!subtitle->text().isEmpty());
    auto* statusLabel = makePlainLabel({}, "muted", card);
    statusLabel->setObjectName(QStringLiteral("firedSince"));
    texts->addWidget(title);
    texts->addWidget(subtitle);
    texts->addWidget(statusLabel);
    auto* resolve = makePushButton(card, "resolve", tr("Resolve"));
    resolve->setAccessibleName(tr("Resolve %1").arg(title->text()));
    resolve->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    row->addLayout(texts, 1);
    row->addWidget(resolve);
    connect(resolve, &QPushButton::clicked, this, [this, resolve, id = alert.id] {
        resolve->setEnabled(false);
        m_controller.resolveAlert(id);
        m_labelsEdit->setFocus(Qt::OtherFocusReason); // this card is about to be removed
    });
    m_firedColumn->addWidget(card);
    m_firedCards << card;
    m_firedStatusLabels << statusLabel;
}

void FirePanel::applyTheme()
{
    constexpr int labelLines = 3, labelMargin = 4;
    m_labelsEdit->setFont(Theme::mono());
    // Set the height in a style sheet, because the theme's minimum field height overrides the QWidget setters.
    const int height = labelLines * QFontMetrics(Theme::mono()).lineSpacing() + labelMargin;
    m_labelsEdit->setStyleSheet(QStringLiteral("min-height: %1px; max-height: %1px;").arg(height));
}

} // namespace halab::app
