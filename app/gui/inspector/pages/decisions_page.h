#pragma once

#include "gui/inspector/pages/card_page.h"

namespace halab::app {

/// The inspector page with an Alertmanager's decision for each alert group, and its cluster position, which determines
/// its peer wait.
class DecisionsPage : public CardPage {
    Q_OBJECT

public:
    DecisionsPage(LabAccess&, QWidget* parent);

    void show(const InspectionTarget& inspected) override;
    void onSnapshot(const InspectionTarget& inspected) override { show(inspected); } // Keeps the countdowns current.
};

} // namespace halab::app
