#pragma once

#include "gui/inspector/pages/card_page.h"

namespace halab::app {

/// The inspector page that shows what an Alertmanager decided for each alert group. It also shows the Alertmanager's
/// position in the cluster, which determines how long it waits for its peers.
class DecisionsPage : public CardPage {
    Q_OBJECT

public:
    DecisionsPage(LabAccess&, QWidget* parent);

    void show(const InspectionTarget& inspected) override;
    void onSnapshot(const InspectionTarget& inspected) override { show(inspected); } // Keeps the countdowns current.
};

} // namespace halab::app
