#include "gui/kit/theme/theme.h"

#include <QApplication>
#include <QFontDatabase>
#include <QPalette>
#include <QStyle>
#include <QWidget>

#include <algorithm>
#include <cmath>
#include <utility>

namespace halab::app {

namespace {

Palette lightPalette()
{
    return {.window = QColor("#F3F5F8"),
        .panel = QColor("#FFFFFF"),
        .canvas = QColor("#F8FAFC"),
        .hairline = QColor("#DDE3EA"),
        .text = QColor("#1B2430"),
        .muted = QColor("#5B6776"),
        .accent = QColor("#064171"),
        .accentSoft = QColor("#E6EEF7"),
        .onAccent = QColor("#FFFFFF"),
        .accentText = QColor("#064171"),
        .scrape = QColor("#696F7C"),
        .alert = QColor("#A8121B"),
        .gossip = QColor("#064171"),
        .notification = QColor("#AA35BF"),
        .ok = QColor("#047D4C"),
        .pending = QColor("#906C05"),
        .syntax = {.function = QColor("#0B5CAD"),
            .aggregation = QColor("#7A2E8E"),
            .keyword = QColor("#7A2E8E"),
            .metric = QColor("#1B2430"),
            .label = QColor("#8A4B08"),
            .string = QColor("#0A6B41"),
            .number = QColor("#A0360D"),
            .sign = QColor("#46525F"),
            .comment = QColor("#5B6776"),
            .unknown = QColor("#1B2430")},
        .lines = {QColor("#0B5CAD"), QColor("#C2410C"), QColor("#047D4C"), QColor("#9A2FB0"), QColor("#8A6A00"),
            QColor("#0E7490"), QColor("#B0174F"), QColor("#4B5563"), QColor("#5B3FC4"), QColor("#3F7D0A")}};
}

Palette darkPalette()
{
    return {.window = QColor("#12161B"),
        .panel = QColor("#1B2026"),
        .canvas = QColor("#14181D"),
        .hairline = QColor("#2C343D"),
        .text = QColor("#E7ECF2"),
        .muted = QColor("#A3AFBC"),
        .accent = QColor("#0E86F8"),
        .accentSoft = QColor("#1A2E44"),
        .onAccent = QColor("#07121E"),
        .accentText = QColor("#5AAEFF"),
        .scrape = QColor("#838B92"),
        .alert = QColor("#EB683F"),
        .gossip = QColor("#0E86F8"),
        .notification = QColor("#E7B5F1"),
        .ok = QColor("#21D993"),
        .pending = QColor("#F0AF0D"),
        .syntax = {.function = QColor("#74B8FF"),
            .aggregation = QColor("#D9A6F5"),
            .keyword = QColor("#D9A6F5"),
            .metric = QColor("#E7ECF2"),
            .label = QColor("#F0B36A"),
            .string = QColor("#7FDDA8"),
            .number = QColor("#F79C7C"),
            .sign = QColor("#B9C4CF"),
            .comment = QColor("#A3AFBC"),
            .unknown = QColor("#E7ECF2")},
        .lines = {QColor("#4BA3FF"), QColor("#FF9257"), QColor("#2DD39A"), QColor("#E59BF5"), QColor("#F2C230"),
            QColor("#4FD1E0"), QColor("#FF7FA8"), QColor("#B7C1CC"), QColor("#A99BFF"), QColor("#A3D65C")}};
}

/// Black, white, and colours that stand out from either as strongly as the standard's highest level asks.
Palette strongPalette(bool dark)
{
    Palette colors = dark ? darkPalette() : lightPalette();
    const QColor ground = dark ? Qt::black : Qt::white, ink = dark ? Qt::white : Qt::black;
    colors.window = colors.panel = colors.canvas = ground;
    colors.text = colors.hairline = ink;
    colors.muted = dark ? QColor("#E4E4E4") : QColor("#262626");
    colors.accent = colors.accentText = dark ? QColor("#FFD83D") : QColor("#002F8C");
    colors.accentSoft = dark ? QColor("#33290A") : QColor("#E3ECFF");
    colors.onAccent = ground;
    colors.scrape = colors.muted;
    colors.alert = dark ? QColor("#FFA48C") : QColor("#8A1500");
    colors.gossip = dark ? QColor("#9CCBFF") : QColor("#002F8C");
    colors.notification = dark ? QColor("#F4C2FF") : QColor("#6A0080");
    colors.ok = dark ? QColor("#6BFFBE") : QColor("#00501F");
    colors.pending = dark ? QColor("#FFD83D") : QColor("#5E3F00");
    for (QColor* word : {&colors.syntax.metric, &colors.syntax.sign, &colors.syntax.comment, &colors.syntax.unknown})
        *word = ink;
    return colors;
}

Palette projectorPalette()
{
    auto palette = lightPalette();
    palette.window = palette.panel = palette.canvas = QColor("#FFFFFF");
    palette.hairline = QColor("#8C99A8");
    palette.text = QColor("#000000");
    palette.muted = QColor("#2F3B48");
    palette.accent = palette.accentText = QColor("#00396B");
    palette.accentSoft = QColor("#D3E5F8");
    palette.scrape = QColor("#454C57");
    palette.alert = QColor("#8F1D00");
    palette.gossip = QColor("#003F94");
    palette.notification = QColor("#8A12A6");
    palette.ok = QColor("#00613A");
    palette.pending = QColor("#7A5000");
    return palette;
}

double luminance(const QColor& color)
{
    const auto part = [](double c) { return c <= 0.03928 ? c / 12.92 : std::pow((c + 0.055) / 1.055, 2.4); };
    return 0.2126 * part(color.redF()) + 0.7152 * part(color.greenF()) + 0.0722 * part(color.blueF());
}

QString sansFamily()
{
    static const QString family = [] {
        const auto families = QFontDatabase::families();
        // conda-forge has Ubuntu, but neither Inter nor a bold DejaVu Sans.
        for (const char* wanted : {"Inter", "Inter Variable", "Ubuntu", "DejaVu Sans"})
            if (families.contains(QLatin1String(wanted)))
                return QString::fromLatin1(wanted);
        return QFontDatabase::systemFont(QFontDatabase::GeneralFont).family();
    }();
    return family;
}

/// Points at scale 1: 13 pixels on an ordinary screen, and more for who has chosen larger letters for all programs.
qreal basePoints()
{
    constexpr qreal ordinary = 9.75, systemOrdinary = 11, largest = 2; // a desktop's letters are 9 to 11 points
    static const qreal points = ordinary *
        std::clamp(QFontDatabase::systemFont(QFontDatabase::GeneralFont).pointSizeF() / systemOrdinary, 1.0, largest);
    return points * Theme::instance().textScale();
}

} // namespace

Theme& Theme::instance()
{
    static Theme theme;
    return theme;
}

QColor Theme::mix(const QColor& a, const QColor& b, qreal share)
{
    return QColor::fromRgbF(float(a.redF() * share + b.redF() * (1 - share)),
        float(a.greenF() * share + b.greenF() * (1 - share)), float(a.blueF() * share + b.blueF() * (1 - share)));
}

QFont Theme::font(qreal scale, QFont::Weight weight)
{
    QFont font(sansFamily());
    font.setPointSizeF(basePoints() * scale);
    font.setWeight(weight);
    return font;
}

QFont Theme::mono(qreal scale)
{
    QFont font(QStringLiteral("DejaVu Sans Mono"));
    font.setStyleHint(QFont::Monospace);
    font.setPointSizeF(basePoints() * scale * 0.94);
    return font;
}

/// Many ask, some of them several times a second, and finding the font's files takes long.
int Theme::letter()
{
    static QFont known;
    static int pixels = 0;
    if (const auto wanted = font(); pixels == 0 || wanted != known) {
        known = wanted;
        pixels = std::max(1, QFontInfo(wanted).pixelSize());
    }
    return pixels;
}

int Theme::target(int usual)
{
    constexpr int large = 44;
    return instance().m_accessibility.largeTargets ? std::max(usual, large) : usual;
}

QColor Theme::meaning(const QString& name) const
{
    if (name == u"alert" || name == u"error")
        return m_colors.alert;
    if (name == u"gossip")
        return m_colors.gossip;
    if (name == u"notification")
        return m_colors.notification;
    if (name == u"ok")
        return m_colors.ok;
    if (name == u"pending")
        return m_colors.pending;
    if (name == u"scrape")
        return m_colors.scrape;
    return m_colors.muted;
}

QColor Theme::soft(const QColor& color) const { return mix(color, m_colors.panel, m_dark ? 0.22 : 0.14); }

double Theme::contrast(const QColor& a, const QColor& b)
{
    const double la = luminance(a), lb = luminance(b);
    return (std::max(la, lb) + 0.05) / (std::min(la, lb) + 0.05);
}

QColor Theme::readable(const QColor& color, const QColor& ground) const
{
    constexpr double wanted = 4.6;
    for (double share = 1; share > 0; share -= 0.05)
        if (const auto mixed = mix(color, m_colors.text, share); contrast(mixed, ground) >= wanted)
            return mixed;
    return m_colors.text;
}

void setLook(QWidget* widget, const char* property, const QString& value)
{
    if (widget->property(property).toString() == value)
        return;
    widget->setProperty(property, value);
    widget->style()->unpolish(widget);
    widget->style()->polish(widget);
    widget->update();
}

void Theme::toggle() { apply(m_dark ? Mode::Light : Mode::Dark); }

void Theme::setAccessibility(const Accessibility& wanted)
{
    if (wanted == m_accessibility)
        return;
    m_accessibility = wanted;
    apply(m_mode);
}

void Theme::setTextScale(qreal scale)
{
    scale = std::clamp(scale, textScaleMin, textScaleMax);
    const qreal ratio = scale / m_textScale;
    if (qFuzzyCompare(ratio, 1))
        return;
    // Titles, code and the like were given a font of their own when they were made.
    QList<std::pair<QWidget*, qreal>> own;
    for (auto* widget : QApplication::allWidgets())
        if (widget->testAttribute(Qt::WA_SetFont) && widget->font().pointSizeF() > 0)
            own.append({widget, widget->font().pointSizeF() * ratio});
    m_textScale = scale;
    QApplication::setFont(font());
    for (const auto& [widget, points] : own) {
        auto font = widget->font();
        font.setPointSizeF(points);
        widget->setFont(font);
        // A new style sheet puts back the font that it found at first, and this is where Qt keeps that.
        constexpr char found[] = "_q_styleSheetWidgetFont";
        if (widget->property(found).isValid())
            widget->setProperty(found, font);
    }
    apply(m_mode);
}

void Theme::apply(Mode mode)
{
    m_mode = mode;
    static const bool systemIsDark = QApplication::palette().color(QPalette::Window).lightness() < 128;
    m_dark = mode == Mode::Dark || (mode == Mode::System && systemIsDark);
    m_colors = m_accessibility.strongContrast ? strongPalette(m_dark)
        : m_dark                              ? darkPalette()
        : mode == Mode::Projector             ? projectorPalette()
                                              : lightPalette();

    static const bool fusion = QApplication::setStyle(QStringLiteral("Fusion")) != nullptr;
    Q_UNUSED(fusion);
    if (QApplication::font() != font())
        QApplication::setFont(font());

    QPalette palette;
    palette.setColor(QPalette::Window, m_colors.window);
    palette.setColor(QPalette::WindowText, m_colors.text);
    palette.setColor(QPalette::Base, m_colors.panel);
    palette.setColor(QPalette::AlternateBase, m_colors.canvas);
    palette.setColor(QPalette::Text, m_colors.text);
    palette.setColor(QPalette::PlaceholderText, m_colors.muted);
    palette.setColor(QPalette::Button, m_colors.panel);
    palette.setColor(QPalette::ButtonText, m_colors.text);
    palette.setColor(QPalette::ToolTipBase, m_colors.panel);
    palette.setColor(QPalette::ToolTipText, m_colors.text);
    palette.setColor(QPalette::Highlight, m_colors.accent);
    palette.setColor(QPalette::HighlightedText, m_colors.onAccent);
    palette.setColor(QPalette::Link, m_colors.accent);
    // Roles that Qt's own drawing leaves alone here: they are for the style sheet.
    palette.setColor(QPalette::Mid, m_colors.hairline);
    palette.setColor(QPalette::Dark, m_colors.muted);
    palette.setColor(QPalette::Midlight, m_colors.accentSoft);
    palette.setColor(QPalette::Shadow, m_colors.alert);
    palette.setColor(QPalette::BrightText, m_colors.pending);
    palette.setColor(QPalette::LinkVisited, m_colors.ok);
    palette.setColor(QPalette::Disabled, QPalette::Text, m_colors.muted);
    palette.setColor(QPalette::Disabled, QPalette::ButtonText, m_colors.muted);
    palette.setColor(QPalette::Disabled, QPalette::WindowText, m_colors.muted);
    QApplication::setPalette(palette);
    if (const auto sheet = styleSheet(); std::exchange(m_sheet, sheet) != sheet)
        qApp->setStyleSheet(sheet);
    else
        m_repolisher.repolishAll();
    Q_EMIT changed();
}

QString Theme::styleSheet() const
{
    constexpr int iconSide = 16;
    QString sheet = QStringLiteral(R"(
QWidget { color: @text; }
QToolTip { background: @panel; color: @text; border: 1px solid @line; padding: 4px 6px; }
QLabel { background: transparent; }
QLabel[role="muted"] { color: @muted; }
QLabel[role="title"] { font-weight: 600; }
QLabel[role="section"] { color: @muted; font-weight: 600; }
QLabel[role="error"] { color: @alert; }
QLabel[role="ok"] { color: @ok; }
QLabel[role="pending"] { color: @pending; font-weight: 600; }
QLabel[role="code"] { background: @soft; border-radius: 6px; padding: 5px 8px; }
QFrame#topBar, QFrame#statusBar { background: @panel; }
QFrame#topBar { border-bottom: 1px solid @line; }
QFrame#statusBar { border-top: 1px solid @line; }
QFrame#guidePanel, QFrame#exportSummary, QFrame#inspectorPanel, QFrame#eventsPanel, QFrame#bottomPane { background: @panel; }
QFrame#hairline { background: @line; }
QFrame#canvasBar, QWidget#canvasPage, QFrame#bottomPane[look="blank"], QSplitter[look="blank"]::handle:vertical { background: @canvas; }
QMenuBar { background: @panel; color: @muted; border: none; padding: 2px 6px; }
QMenuBar::item { background: transparent; padding: 3px 8px; border-radius: 5px; }
QFrame#designPalette { background: @panel; border: none; border-right: 1px solid @line; }
QToolButton#qt_menubar_ext_button { border: none; padding: 0; min-height: 0; min-width: 0; }
QMenuBar::item:selected { background: @soft; color: @text; }
QFrame[card="true"] { background: @panel; border: 1px solid @line; border-radius: 12px; }
QToolButton#details:checked { background: @soft; }
QFrame[card="current"] { background: @panel; border: 2px solid @accent; border-radius: 12px; }
QFrame[card="soft"] { background: @soft; border: none; border-radius: 12px; }
QFrame[card="none"] { background: transparent; border: none; }
QFrame[card="alert"] { background: @bad; border: none; border-radius: 12px; }
QFrame[card="warning"] { background: @warn; border: none; border-radius: 12px; }
QScrollArea, QScrollArea > QWidget > QWidget { background: transparent; border: none; }
QScrollArea#cardList { border: 2px solid transparent; }
QScrollArea#cardList:focus { border: 2px solid @accent; }
QPushButton, QToolButton, QComboBox, QLineEdit, QPlainTextEdit, QSpinBox, QDoubleSpinBox {
    background: @panel; border: 1px solid @line; border-radius: 7px; padding: 4px 10px; min-height: @tall; outline: 0; }
QPushButton:hover, QToolButton:hover, QComboBox:hover { border-color: @muted; }
QPushButton:pressed, QToolButton:pressed { background: @soft; }
QPushButton:focus, QToolButton:focus, QComboBox:focus, QLineEdit:focus, QPlainTextEdit:focus,
QSpinBox:focus, QDoubleSpinBox:focus { border: 2px solid @accent; padding: 3px 9px; }
QPushButton:disabled, QToolButton:disabled, QComboBox:disabled { color: @muted; background: @window; }
QPushButton[look="unavailable"] { color: @muted; background: @window; }
QPushButton[kind="primary"], QToolButton[kind="primary"] { background: @accent; color: @onaccent; border-color: @accent; font-weight: 600; }
QPushButton[kind="primary"]:focus, QToolButton[kind="primary"]:focus { border: 2px solid @text; }
QPushButton[kind="primary"]:disabled { background: @line; color: @muted; border-color: @line; }
QToolButton[kind="plain"] { border: none; background: transparent; padding: 4px 6px; }
QToolButton[kind="plain"]:hover { background: @soft; }
QToolButton[kind="plain"]:focus { border: 2px solid @accent; padding: 2px 4px; }
QToolButton[kind="tab"] { border: none; border-bottom: 2px solid transparent; border-radius: 0; background: transparent;
    padding: 6px 2px 6px 2px; color: @muted; }
QToolButton[kind="tab"]:checked { color: @text; border-bottom: 2px solid @accent; font-weight: 600; }
QToolButton[kind="tab"]:focus { border: 2px solid @accent; border-radius: 4px; padding: 4px 0px 4px 0px; }
QWidget[kind="segments"] { background: @window; border-radius: 8px; }
QWidget#ways { border: 1px solid @line; }
QToolButton[kind="segment"] { border: 1px solid transparent; border-radius: 6px; background: transparent; padding: 3px 2px; min-height: @low; color: @muted; }
QToolButton[kind="segment"]:checked { color: @text; background: @panel; border-color: @line; font-weight: 600; }
QToolButton[kind="segment"]:focus { border: 2px solid @accent; padding: 2px 1px; }
QToolButton::menu-indicator { image: none; width: 0; }
QComboBox { padding-right: @arrow; combobox-popup: 0; }
QComboBox:focus { padding-right: @arrow; }
QComboBox::drop-down { border: none; width: 0; }
QComboBox::down-arrow { image: none; }
QComboBox QAbstractItemView { background: @panel; border: 1px solid @muted; padding: 3px; selection-background-color: @soft;
    selection-color: @text; }
QComboBox QAbstractItemView:focus { border: 1px solid @muted; }
QComboBox QAbstractItemView::item { min-height: @row; padding: 0 6px; border-radius: 5px; }
QComboBox QAbstractItemView::item:selected { background: @soft; color: @text; }
QMenu { background: @panel; border: 1px solid @line; padding: 5px; }
QMenu::icon { padding-left: 8px; }
QMenu::item { padding: 6px 24px 6px 14px; border-radius: 5px; }
QMenu::item:selected { background: @soft; color: @text; }
QMenu::item:disabled { color: @muted; }
QMenu::separator { height: 1px; background: @line; margin: 4px 6px; }
QTableView { background: @panel; alternate-background-color: @canvas; border: 2px solid transparent; gridline-color: @line;
    selection-background-color: @soft; selection-color: @text; outline: 0; }
QTableView:focus { border: 2px solid @accent; }
QTableView::item { padding: 0 7px; border: none; }
QTableView::item:selected { background: @soft; color: @text; }
QHeaderView { background: @panel; }
QHeaderView::section { background: @panel; color: @muted; border: none; border-bottom: 1px solid @line; padding: 4px 8px; }
QTableCornerButton::section { background: @panel; border: none; }
QSplitter::handle { background: @line; }
QSplitter::handle:hover { background: @accent; }
QSlider { min-height: 24px; }
QSlider::groove:horizontal { background: @line; height: 4px; border-radius: 2px; }
QSlider::sub-page:horizontal { background: @accent; border-radius: 2px; }
QSlider::handle:horizontal { background: @panel; border: 2px solid @accent; width: 16px; margin: -8px 0; border-radius: 10px; }
QSlider::handle:horizontal:focus { background: @accent; }
QScrollBar:vertical { background: transparent; width: 9px; margin: 0; }
QScrollBar:horizontal { background: transparent; height: 9px; margin: 0; }
QScrollBar::handle { background: @line; border-radius: 4px; min-height: 24px; min-width: 24px; }
QScrollBar::handle:hover { background: @muted; }
QScrollBar::add-line, QScrollBar::sub-line, QScrollBar::add-page, QScrollBar::sub-page { background: none; border: none;
    width: 0; height: 0; }
QPlainTextEdit { border: 2px solid transparent; border-radius: 0; padding: 6px 10px; }
QPlainTextEdit:focus { border: 2px solid @accent; padding: 6px 10px; }
QPlainTextEdit[kind="field"] { border: 1px solid @line; border-radius: 7px; padding: 2px 6px; }
QPlainTextEdit[kind="field"]:focus { border: 2px solid @accent; padding: 1px 5px; }
QPlainTextEdit[kind="file"], QPlainTextEdit[kind="file"]:focus { padding: 2px 0px; }
QTextEdit { border: 2px solid transparent; }
QTextEdit:focus { border: 2px solid @accent; }
QToolButton[kind="toggle"] { border-radius: 13px; padding: 3px 10px; color: @muted; }
QToolButton[kind="toggle"]:checked { color: @text; background: @soft; border-color: @accent; }
QToolButton[kind="toggle"]:focus { border: 2px solid @accent; padding: 2px 9px; }
QToolButton[kind="step"] { min-width: 10px; padding: 4px 2px; }
QToolButton[kind="step"]:focus { border: 2px solid @accent; padding: 3px 1px; }
QToolButton[kind="bare"] { border: 2px solid transparent; background: transparent; padding: 0px; min-height: @low; }
QToolButton[kind="bare"]:hover, QToolButton[kind="bare"]:checked { background: @soft; }
QToolButton[kind="bare"]:focus { border-color: @accent; padding: 0px; }
QPushButton[kind="link"], QToolButton[kind="link"] { border: 2px solid transparent; background: transparent; padding: 2px 2px; text-decoration: underline; }
QPushButton[kind="link"]:hover, QToolButton[kind="link"]:hover { color: @accent; }
QToolButton[kind="link"]:focus { border-color: @accent; }
QPushButton[kind="link"]:focus { border-color: @accent; padding: 2px 2px; }
QLineEdit[kind="named"] { padding: 4px 7px; }
QLineEdit[kind="named"]:focus { padding: 3px 6px; }
QToolButton[kind="icon"] { padding: 4px 5px; }
QToolButton[kind="icon"]:focus { border: 2px solid @accent; padding: 3px 4px; }
QFrame#completions { background: @panel; border: 1px solid @muted; border-radius: 6px; }
QFrame#completionAbout { background: @canvas; border-top: 1px solid @line; }
QListView { background: @panel; border: 2px solid transparent; outline: 0; }
QFrame#completions QListView { border: none; }
QListView#chartLegend { background: transparent; }
QListView:focus { border: 2px solid @accent; border-radius: 4px; }
QRadioButton, QCheckBox { spacing: 8px; padding: 3px; border: 2px solid transparent; border-radius: 6px; outline: 0; }
QRadioButton:focus, QCheckBox:focus { border: 2px solid @accent; }
QDialog { background: @window; }
QFrame#cardForm QDialog { background: transparent; }
QPushButton#cardButton { padding: 0 4px; min-height: 0; min-width: 0; }
QDialogButtonBox { dialogbuttonbox-buttons-have-icons: 0; }
QToolButton, QPushButton { qproperty-iconSize: @icon; }
QLineEdit[state="wrong"], QLineEdit[state="wrong"]:focus { border-color: @alert; }
QToolButton[kind="inside"] { border: none; border-radius: 5px; background: transparent; padding: 0px; min-height: 10px; }
QToolButton[kind="inside"]:hover { background: @soft; }
QFrame#pauseBar { background: @soft; border-top: 2px solid @accent; }
QFrame[card="footer"] { background: @panel; border: none; border-radius: 6px; }
QPushButton[kind="action"], QToolButton[kind="action"] { padding: 0; min-height: 0; min-width: 0; border-radius: 6px; border-color: @muted; }
QPushButton[kind="action"]:hover, QToolButton[kind="action"]:hover { background: @soft; }
QPushButton[kind="action"]:disabled { border-color: @line; }
QPushButton[kind="action"]:focus, QToolButton[kind="action"]:focus { padding: 0; border-color: @accent; }
)");
    if (m_accessibility.largeTargets) // with padding and border 44 pixels
        sheet += QStringLiteral(R"(
QPushButton, QComboBox, QLineEdit, QSpinBox, QDoubleSpinBox, QRadioButton, QCheckBox { min-height: 34px; }
QToolButton, QToolButton[kind="segment"], QToolButton[kind="bare"], QToolButton[kind="link"], QToolButton[kind="tab"], QToolButton[kind="plain"] { min-height: 38px; min-width: 38px; }
QMenu::item, QMenuBar::item { padding-top: 13px; padding-bottom: 13px; }
QComboBox QAbstractItemView::item { min-height: 44px; }
)");
    sheet.replace(QLatin1String("@icon"), QStringLiteral("%1px").arg(qRound(iconSide * m_textScale)));
    sheet.replace(QLatin1String("@arrow"), QStringLiteral("%1px").arg(letter() + 11));
    constexpr double tall = 20.0 / 13, low = 18.0 / 13; // of a control's line, in letters
    sheet.replace(QLatin1String("@tall"), QStringLiteral("%1px").arg(qRound(tall * letter())));
    sheet.replace(QLatin1String("@low"), QStringLiteral("%1px").arg(qRound(low * letter())));
    sheet.replace(QLatin1String("@row"), QStringLiteral("%1px").arg(2 * letter()));
    const auto put = [&sheet](const char* name, const char* color) {
        sheet.replace(QLatin1String(name), QLatin1String(color));
    };
    // Colours by their roles, see Repolisher. These two are thin enough for light and dark grounds.
    put("@warn", "rgba(226, 163, 8, 0.2)");
    put("@bad", "rgba(226, 92, 52, 0.2)");
    put("@onaccent", "palette(highlighted-text)");
    put("@accent", "palette(highlight)");
    put("@window", "palette(window)");
    put("@canvas", "palette(alternate-base)");
    put("@panel", "palette(base)");
    put("@alert", "palette(shadow)");
    put("@muted", "palette(dark)");
    put("@text", "palette(text)");
    put("@line", "palette(mid)");
    put("@soft", "palette(midlight)");
    put("@pending", "palette(bright-text)");
    put("@ok", "palette(link-visited)");
    return sheet;
}

} // namespace halab::app
