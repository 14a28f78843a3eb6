#pragma once

// Building blocks of the lists in the overview of the export page.

#include "common/inline_markdown.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/wrap_label.h"

#include <QVBoxLayout>

#include <string>
#include <utility>
#include <vector>

namespace halab::app {

inline QVBoxLayout* makeRunbookColumn(QWidget* parent)
{
    auto* column = new QVBoxLayout(parent);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(4);
    return column;
}

/// Returns sentences of an export's English README as plain text.
inline QString runbookText(const std::string& markdown) { return stripInlineMarkdown(sanitizeText(markdown)); }

inline WrapLabel* makeRunbookLabel(const std::string& markdown, QWidget* parent)
{
    auto* label = new WrapLabel(parent);
    label->setObjectName(QStringLiteral("shows"));
    label->setText(runbookText(markdown));
    label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    return label;
}

/// Makes the column of `list` show `wanted`. Calls `makeWidget` only for the rows that differ from `shown`, because
/// creating and styling widgets is most of what a new export costs the window's thread.
template <class Row, class MakeWidget>
void updateRunbookRows(QWidget& list, std::vector<std::pair<Row, QWidget*>>& shown, const std::vector<Row>& wanted,
    const MakeWidget& makeWidget)
{
    auto* column = static_cast<QVBoxLayout*>(list.layout());
    for (; shown.size() > wanted.size(); shown.pop_back())
        delete shown.back().second;
    for (std::size_t i = 0; i < wanted.size(); ++i) {
        if (i == shown.size())
            shown.emplace_back(wanted[i], nullptr);
        else if (shown[i].first == wanted[i])
            continue;
        delete shown[i].second;
        shown[i] = {wanted[i], makeWidget(wanted[i])};
        column->insertWidget(int(i), shown[i].second);
        shown[i].second->show();
    }
}

} // namespace halab::app
