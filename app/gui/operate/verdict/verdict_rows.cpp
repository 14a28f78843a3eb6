#include "gui/operate/verdict/verdict_rows.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/wrap_label.h"

#include <QGridLayout>

namespace halab::app {

QString roleOfTone(drill::VerdictTone tone)
{
    switch (tone) {
    case drill::VerdictTone::Good:
        return QStringLiteral("ok");
    case drill::VerdictTone::Warning:
        return QStringLiteral("pending");
    case drill::VerdictTone::Error:
        return QStringLiteral("error");
    case drill::VerdictTone::Unknown:
        break;
    }
    return QStringLiteral("muted");
}

VerdictRows::VerdictRows(QWidget* parent)
    : QWidget(parent)
    , m_grid(new QGridLayout(this))
{
    setObjectName(QStringLiteral("verdictRows"));
    m_grid->setContentsMargins(0, 4, 0, 4);
    m_grid->setVerticalSpacing(6);
}

void VerdictRows::setRows(const drill::ClusterVerdict& verdict, const drill::ClusterVerdict* today)
{
    for (auto* label : findChildren<WrapLabel*>())
        label->hide();
    constexpr int widthMaxEm = 36; // On a wide page, an effect must stay near its part.
    setMaximumWidth(widthMaxEm * Theme::letter());
    setVisible(!verdict.rows.empty());
    setCell(0, 0, tr("If this fails"), QStringLiteral("section"));
    if (today != nullptr) {
        setCell(0, 1, tr("Today"), QStringLiteral("section"));
        setCell(0, 2, tr("As a pair"), QStringLiteral("section"));
    }
    for (int line = 1; const drill::VerdictRow& row : verdict.rows) {
        int column = 0;
        setCell(line, column++, sanitizeLine(titleOf(row.part)), {});
        for (const drill::ClusterVerdict* source : {today, &verdict})
            if (const drill::VerdictRow* cell = source != nullptr ? source->row(row.part) : nullptr)
                setCell(line, column++, sanitizeLine(describeEffect(*cell)), roleOfTone(cell->tone));
            else if (source != nullptr)
                setCell(line, column++, QStringLiteral("–"), roleOfTone(drill::VerdictTone::Unknown));
        ++line;
    }
}

void VerdictRows::setCell(int row, int column, const QString& text, const QString& role)
{
    const QLayoutItem* item = m_grid->itemAtPosition(row, column);
    auto* label = item != nullptr ? static_cast<WrapLabel*>(item->widget()) : new WrapLabel(this);
    if (item == nullptr) {
        label->setSizePolicy(QSizePolicy::Ignored, label->sizePolicy().verticalPolicy());
        label->setAlignment(Qt::AlignTop | Qt::AlignLeft);
        m_grid->addWidget(label, row, column);
        m_grid->setColumnStretch(column, 1);
    }
    label->setText(text);
    setLook(label, "role", role);
    label->show();
}

} // namespace halab::app
