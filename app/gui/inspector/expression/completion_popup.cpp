#include "gui/inspector/expression/completion_popup.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/wrap_label.h"

#include <QLabel>
#include <QListView>
#include <QPainter>
#include <QStyledItemDelegate>
#include <QVBoxLayout>

namespace halab::app {

namespace {

constexpr int rowsShown = 8;
constexpr int kindRole = Qt::UserRole, typeRole = Qt::UserRole + 1;

QColor kindColor(Completion::Kind kind)
{
    const auto& syntax = Theme::instance().colors().syntax;
    switch (kind) {
    case Completion::Kind::Function:
        return syntax.function;
    case Completion::Kind::Aggregation:
    case Completion::Kind::Keyword:
        return syntax.keyword;
    case Completion::Kind::Label:
        return syntax.label;
    case Completion::Kind::Value:
        return syntax.string;
    case Completion::Kind::Duration:
        return syntax.number;
    case Completion::Kind::Metric:
        break;
    }
    return syntax.metric;
}

/// One line: the word in its colour, its kind at the right.
class CompletionDelegate : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    QSize sizeHint(const QStyleOptionViewItem&, const QModelIndex&) const override
    {
        return {60, QFontMetrics(Theme::mono()).height() + 8};
    }

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override
    {
        const auto& theme = Theme::instance();
        const auto kind = Completion::Kind(index.data(kindRole).toInt());
        const bool current = option.state & QStyle::State_Selected;
        const QColor ground = current ? theme.colors().accentSoft : theme.colors().panel;
        painter->save();
        painter->fillRect(option.rect, ground);
        if (current)
            painter->fillRect(QRect(option.rect.topLeft(), QSize(3, option.rect.height())), theme.colors().accent);
        QRect row = option.rect.adjusted(10, 0, -10, 0);
        painter->setFont(Theme::font(0.88));
        painter->setPen(theme.readable(theme.colors().muted, ground));
        const QString word = index.data(typeRole).toString();
        const int kindWidth = painter->fontMetrics().horizontalAdvance(word);
        painter->drawText(row, Qt::AlignRight | Qt::AlignVCenter, word);
        row.setRight(row.right() - kindWidth - 10);
        painter->setFont(Theme::mono());
        painter->setPen(theme.readable(kindColor(kind), ground));
        painter->drawText(row, Qt::AlignLeft | Qt::AlignVCenter, painter->fontMetrics().elidedText(index.data().toString(), Qt::ElideMiddle, row.width()));
        painter->restore();
    }
};

QString completionKindText(Completion::Kind kind)
{
    switch (kind) {
    case Completion::Kind::Metric:
        return CompletionPopup::tr("metric");
    case Completion::Kind::Function:
        return CompletionPopup::tr("function");
    case Completion::Kind::Aggregation:
        return CompletionPopup::tr("aggregation");
    case Completion::Kind::Keyword:
        return CompletionPopup::tr("keyword");
    case Completion::Kind::Label:
        return CompletionPopup::tr("label");
    case Completion::Kind::Value:
        return CompletionPopup::tr("value");
    case Completion::Kind::Duration:
        return CompletionPopup::tr("duration");
    }
    return {};
}

} // namespace

void CompletionModel::set(const QList<Completion>& completions)
{
    beginResetModel();
    m_completions = completions;
    endResetModel();
}

QVariant CompletionModel::data(const QModelIndex& index, int role) const
{
    if (!index.isValid() || index.row() >= m_completions.size())
        return {};
    const auto& one = m_completions[index.row()];
    switch (role) {
    case Qt::DisplayRole:
        return sanitizeLine(one.text);
    case kindRole:
        return int(one.kind);
    case typeRole:
        return one.type.isEmpty() ? completionKindText(one.kind) : one.type;
    case Qt::AccessibleTextRole:
        return QStringLiteral("%1, %2. %3").arg(sanitizeLine(one.text), data(index, typeRole).toString(), one.help);
    default:
        return {};
    }
}

CompletionPopup::CompletionPopup(QWidget* window)
    : QFrame(window)
{
    setObjectName(QStringLiteral("completions"));
    setFocusPolicy(Qt::NoFocus);
    setAutoFillBackground(true);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(2, 5, 2, 2);
    column->setSpacing(0);
    m_model = new CompletionModel(this);
    m_list = new QListView(this);
    m_list->setObjectName(QStringLiteral("completionList"));
    m_list->setAccessibleName(tr("Completions"));
    m_list->setFocusPolicy(Qt::NoFocus);
    m_list->setModel(m_model);
    m_list->setUniformItemSizes(true);
    m_list->setMinimumHeight(1); // two lines need less than a list's usual least
    m_list->setItemDelegate(new CompletionDelegate(m_list));
    m_list->setFrameShape(QFrame::NoFrame);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_list->setEditTriggers(QAbstractItemView::NoEditTriggers);
    column->addWidget(m_list, 1);
    m_about = new QFrame(this);
    m_about->setObjectName(QStringLiteral("completionAbout"));
    auto* lines = new QVBoxLayout(m_about);
    lines->setContentsMargins(10, 6, 10, 7);
    lines->setSpacing(2);
    m_signature = new WrapLabel(m_about);
    m_help = new WrapLabel(m_about);
    lines->addWidget(m_signature);
    lines->addWidget(m_help);
    column->addWidget(m_about);
    connect(m_list->selectionModel(), &QItemSelectionModel::currentChanged, this, &CompletionPopup::showCurrent);
    connect(m_list, &QListView::clicked, this, [this] { Q_EMIT chosen(); });
    connect(&Theme::instance(), &Theme::changed, this, &CompletionPopup::applyTheme);
    applyTheme();
    hide();
}

void CompletionPopup::applyTheme()
{
    m_signature->setFont(Theme::mono(0.92));
    m_help->setProperty("role", "muted");
}

void CompletionPopup::offer(const QList<Completion>& completions, const QRect& anchor)
{
    m_anchor = anchor;
    if (completions != m_model->completions() || !isVisible()) {
        const auto kept = isVisible() ? current().text : QString();
        m_model->set(completions);
        int row = 0;
        for (int i = 1; i < completions.size() && !kept.isEmpty() && completions.front().text != kept; ++i)
            if (completions[i].text == kept && i < rowsShown)
                row = i;
        m_list->setCurrentIndex(m_model->index(completions.size() > row ? row : 0));
    }
    showCurrent();
    show();
    place();
    raise();
}

Completion CompletionPopup::current() const
{
    const int row = m_list->currentIndex().row();
    return row >= 0 && row < m_model->completions().size() ? m_model->completions()[row] : Completion{};
}

bool CompletionPopup::walk(int key)
{
    constexpr int page = 7;
    switch (key) {
    case Qt::Key_Up:
        move(-1);
        return true;
    case Qt::Key_Down:
        move(1);
        return true;
    case Qt::Key_PageUp:
        move(-page);
        return true;
    case Qt::Key_PageDown:
        move(page);
        return true;
    default:
        return false;
    }
}

void CompletionPopup::move(int rows)
{
    const int count = m_model->rowCount();
    if (count == 0)
        return;
    const int row = m_list->currentIndex().row() + rows;
    // One step past an end goes round; a page stops there.
    const int wanted = std::abs(rows) == 1 ? (row + count) % count : std::clamp(row, 0, count - 1);
    m_list->setCurrentIndex(m_model->index(wanted));
}

void CompletionPopup::showCurrent()
{
    const auto shown = current();
    m_signature->setText(shown.signature);
    m_signature->setVisible(!shown.signature.isEmpty());
    m_help->setText(shown.help);
    m_help->setVisible(!shown.help.isEmpty());
    m_about->setVisible(!shown.help.isEmpty() || !shown.signature.isEmpty());
    setAccessibleDescription(shown.text + QStringLiteral(". ") + shown.help);
    if (isVisible())
        place();
}

void CompletionPopup::place()
{
    const auto* over = parentWidget();
    const int letter = QFontMetrics(Theme::mono()).averageCharWidth();
    qsizetype longest = 0; // of the words: names differ at their ends too
    for (const auto& one : m_model->completions())
        longest = std::max(longest, one.text.size());
    const int width = std::min(letter * int(std::clamp<qsizetype>(longest + 14, 52, 90)), over->width() - 16);
    const int row = m_list->sizeHintForRow(0);
    const int rows = std::min(rowsShown, m_model->rowCount());
    int about = 0;
    if (m_about->isVisibleTo(this)) {
        m_about->setFixedWidth(width - 4);
        m_about->layout()->activate();
        const int inner = width - 24;
        about = 13 + (m_signature->isVisibleTo(m_about) ? m_signature->heightForWidth(inner) + 2 : 0)
            + (m_help->isVisibleTo(m_about) ? m_help->heightForWidth(inner) : 0) + 4;
        m_about->setFixedHeight(about);
    }
    int height = rows * row + about + 10; // the layout's and the frame's edges
    const int below = over->height() - m_anchor.bottom() - 8, above = m_anchor.top() - 8;
    const bool under = below >= height || below >= above;
    height = std::min(height, under ? below : above);
    const int x = std::clamp(m_anchor.left() - 12, 8, std::max(8, over->width() - width - 8));
    setGeometry(x, under ? m_anchor.bottom() + 4 : m_anchor.top() - 4 - height, width, height);
    m_list->scrollTo(m_list->currentIndex());
}

} // namespace halab::app
