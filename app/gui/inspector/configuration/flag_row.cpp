#include "gui/inspector/configuration/flag_row.h"

#include "gui/inspector/configuration/typed_flag.h"
#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/shown_text.h"

#include <QAbstractItemView>
#include <QBoxLayout>
#include <QCompleter>
#include <QLabel>
#include <QLineEdit>
#include <QToolButton>

namespace halab::app {

namespace {

constexpr int flagTextMax = 2000;
/// In a row narrower than this many characters, the value goes below the name.
constexpr int rowWideLetters = 40;
constexpr int nameLetters = 17;

} // namespace

FlagRow::FlagRow(const FlagText& flag, const QStringList& names, QWidget* parent)
    : QWidget(parent)
    , m_first(flag)
{
    m_row = new QBoxLayout(QBoxLayout::LeftToRight, this);
    m_row->setContentsMargins(0, 0, 0, 0);
    m_row->setSpacing(4);
    const auto shown = QStringLiteral("--") + shownLine(flag.name);
    const bool isNew = flag.name.isEmpty() || !flag.refusal.isEmpty();
    if (isNew) {
        makeNameField(flag, names);
    } else {
        m_nameLabel = new QLabel(shown, this);
        m_nameLabel->setFont(Theme::mono());
        m_nameLabel->setTextInteractionFlags(Qt::TextSelectableByMouse);
        m_row->addWidget(m_nameLabel);
    }
    auto* rest = new QHBoxLayout;
    rest->setSpacing(6);
    m_value = new QLineEdit(this);
    m_value->setObjectName(QStringLiteral("flag:") + flag.name);
    m_value->setFont(Theme::mono());
    m_value->setMaxLength(flagTextMax);
    m_value->setAccessibleName(isNew ? tr("Value of the new flag") : shown);
    m_value->setText(shownLine(flag.value));
    m_value->setCursorPosition(0);
    connect(m_value, &QLineEdit::textChanged, this, &FlagRow::edited);
    connect(m_value, &QLineEdit::editingFinished, this, &FlagRow::tidy);
    connect(m_value, &QLineEdit::returnPressed, this, &FlagRow::entered);
    rest->addWidget(m_value, 1);
    m_note = new QLabel(this);
    m_note->setProperty("role", "muted");
    m_note->hide();
    m_remove = new QToolButton(this);
    m_remove->setObjectName(QStringLiteral("removeFlag"));
    m_remove->setProperty("kind", "plain");
    m_remove->setFocusPolicy(Qt::StrongFocus);
    m_remove->setAccessibleName(isNew ? tr("Remove this flag") : tr("Remove %1").arg(shown));
    m_remove->setToolTip(m_remove->accessibleName());
    m_remove->setIcon(symbolIcon(Symbol::Cross, Theme::instance().colors().muted));
    connect(m_remove, &QToolButton::clicked, this, &FlagRow::removed);
    rest->addWidget(m_remove);
    m_row->addLayout(rest, 1);
    m_row->addWidget(m_note); // Goes below the value in a narrow row.
}

void FlagRow::makeNameField(const FlagText& flag, const QStringList& names)
{
    m_nameField = new QLineEdit(this);
    m_nameField->setObjectName(QStringLiteral("flagName"));
    m_nameField->setMaxLength(flagTextMax);
    m_nameField->setFont(Theme::mono());
    m_nameField->setText(shownLine(flag.name));
    m_nameField->setPlaceholderText(tr("--name=value"));
    m_nameField->setAccessibleName(tr("Name of the new flag"));
    QStringList offered;
    for (const auto& name : names)
        offered << QStringLiteral("--") + name;
    auto* completer = new QCompleter(offered, m_nameField);
    completer->setFilterMode(Qt::MatchContains);
    completer->setCaseSensitivity(Qt::CaseInsensitive);
    completer->popup()->setFont(Theme::mono());
    m_nameField->setCompleter(completer);
    connect(m_nameField, &QLineEdit::textChanged, this, &FlagRow::edited);
    connect(m_nameField, &QLineEdit::editingFinished, this, &FlagRow::tidy);
    connect(m_nameField, &QLineEdit::returnPressed, this, [this] {
        m_value->setFocus(Qt::OtherFocusReason);
        tidy();
        if (!m_value->text().isEmpty())
            Q_EMIT entered();
    });
    m_row->addWidget(m_nameField);
}

std::optional<FlagText> FlagRow::typed() const
{
    if (m_nameField)
        return typedFlag(m_nameField->text(), m_value->text());
    if (m_isGiven && m_value->text() == shownLine(m_first.value))
        return m_first; // Unedited, so any quotes and spaces are part of the value.
    if (m_value->text().trimmed().isEmpty())
        return m_isGiven ? std::optional(FlagText{m_first.name, {}}) : std::nullopt;
    return typedFlag(m_first.name, m_value->text());
}

FlagText FlagRow::flag() const { return typed().value_or(FlagText{m_nameField ? QString() : m_first.name, {}}); }

/// Rewrites the fields as they were parsed: the name in one, the value in the other. Never changes their meaning.
void FlagRow::tidy()
{
    const auto flag = typed();
    if (!flag || !flag->refusal.isEmpty())
        return;
    const auto name = QStringLiteral("--") + flag->name;
    const bool isBare = m_value->text().isEmpty() && typedFlag(name, {}) == flag; // its value may be typed next
    if (isBare || typedFlag(name, flag->value) != flag)
        return;
    const QSignalBlocker quiet(this);
    if (m_nameField && m_nameField->text() != name)
        m_nameField->setText(name);
    if (m_value->text() != flag->value)
        m_value->setText(shownLine(flag->value));
}

void FlagRow::show(const Known& known)
{
    m_value->setPlaceholderText(shownLine(known.value));
    m_value->setToolTip(shownLine(known.about));
    if (m_nameLabel)
        m_nameLabel->setToolTip(shownLine(known.about));
}

void FlagRow::setNote(const QString& note)
{
    m_note->setText(shownLine(note));
    m_note->setVisible(!note.isEmpty());
    setLook(
        m_nameField ? m_nameField : m_value, "state", flag().refusal.isEmpty() ? QString() : QStringLiteral("wrong"));
}

void FlagRow::arrange(int width)
{
    const bool isWide = width >= rowWideLetters * Theme::letter();
    m_row->setDirection(isWide ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    if (auto* name = m_nameField ? static_cast<QWidget*>(m_nameField) : m_nameLabel) {
        name->setMinimumWidth(isWide ? nameLetters * Theme::letter() : 0);
        name->setMaximumWidth(isWide && m_nameField ? nameLetters * Theme::letter() : QWIDGETSIZE_MAX);
    }
}

} // namespace halab::app
